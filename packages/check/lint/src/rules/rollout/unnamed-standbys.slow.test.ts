import { sampleFile } from "../../testing/advice/advice-case.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("ROLLOUT007", [{ ...sampleFile("k8s-standbys-without-names.yaml"), follow: "fix" }]);
