import { onSingleNodes } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE022", onSingleNodes("nc -z -w 4 localhost 10009"));
