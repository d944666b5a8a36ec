import { testAdvice } from "../../testing/advice/test-advice.ts";
import { handoverManifest } from "../../testing/guarded-clusters.ts";
import { applyTextEdits } from "../../testing/sound-clusters.ts";

const hook = "          lifecycle: {preStop: {exec: {command: [lncli, stop]}}}\n";

testAdvice("START011", [
  {
    variant: "a preStop hook",
    file: "lnd.yaml",
    text: applyTextEdits(handoverManifest, [["          args:", `${hook}          args:`]]),
    follow: { says: ["Remove that command"], edit: handoverManifest },
  },
]);
