import { fixed } from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROXY005", fixed("haproxy-default-method.cfg"));
