import { fixed } from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROXY002", fixed("haproxy-slow-check.cfg"));
