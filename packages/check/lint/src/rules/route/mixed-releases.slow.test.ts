import { testAdvice } from "../../testing/advice/test-advice.ts";
import { applyTextEdits, soundCompose } from "../../testing/sound-clusters.ts";

const official = (version: string) => `lightninglabs/lnd:v${version}-beta`;
const oldImage = official("0.20.0");

testAdvice("ROUTE010", [
  {
    variant: "one service was upgraded",
    file: "compose.yaml",
    text: applyTextEdits(soundCompose, [[oldImage, official("0.21.2")]]),
    follow: { says: ["the same image"], edit: [[oldImage, official("0.21.2")]] },
  },
]);
