import { exec, readinessCheck } from "../../testing/advice/deployments.ts";
import { asLiveness } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE007", [asLiveness(exec(readinessCheck), "startup")]);
