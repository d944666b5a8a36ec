import { exec, readinessCheck } from "../../testing/advice/deployments.ts";
import { asLiveness } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE006", [asLiveness(exec(readinessCheck))]);
