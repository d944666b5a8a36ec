import { fixedEverywhere, state } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE001", fixedEverywhere(`${state} | jq -r .State | grep -qx SERVER_ACTIVE`));
