import { readinessCheck } from "../../testing/advice/deployments.ts";
import { script, until } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE003", [
  { ...script(`#!/bin/sh\nset -o pipefail\n${until(readinessCheck).text}`), follow: "fix" },
]);
