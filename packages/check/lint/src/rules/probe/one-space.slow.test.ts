import { fixedEverywhere, state } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE008", fixedEverywhere(`${state} | grep -q '"state": "SERVER_ACTIVE"'`));
