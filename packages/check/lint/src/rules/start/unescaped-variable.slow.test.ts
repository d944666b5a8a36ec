import { sampleFile } from "../../testing/advice/advice-case.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("START001", [{ ...sampleFile("compose-lost-variable.yml"), follow: "fix" }]);
