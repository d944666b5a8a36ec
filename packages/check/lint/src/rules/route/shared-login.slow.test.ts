import { testAdvice } from "../../testing/advice/test-advice.ts";
import { applyTextEdits, soundManifest } from "../../testing/sound-clusters.ts";

const sharedManifest = applyTextEdits(soundManifest, [["//$(POD):", "//lnd:"]]);

testAdvice("ROUTE007", [
  {
    variant: "one login for all pods",
    file: "lnd.yaml",
    text: sharedManifest,
    follow: { says: ["its own login"], edit: soundManifest },
  },
]);
