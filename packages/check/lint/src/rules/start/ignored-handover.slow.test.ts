import { testAdvice } from "../../testing/advice/test-advice.ts";
import { handoverManifest } from "../../testing/guarded-clusters.ts";
import { applyTextEdits } from "../../testing/sound-clusters.ts";

testAdvice("START010", [
  {
    variant: "a wrapper",
    file: "lnd.yaml",
    text: applyTextEdits(handoverManifest, [["watchdog.sh, lnd", "watchdog.sh, nice, lnd"]]),
    follow: { says: ["exec watchdog.sh lnd"], edit: handoverManifest },
  },
  {
    variant: "a prefix that only contains lnd's",
    file: "lnd.yaml",
    text: applyTextEdits(handoverManifest, [["prefix=leader", "prefix=leader/"]]),
    follow: { says: ["WATCHDOG_PREFIX"], edit: handoverManifest },
  },
  {
    variant: "an older script",
    file: "lnd.yaml",
    text: applyTextEdits(handoverManifest, [["${WATCHDOG_LEASE_FILE", "${OTHER"]]),
    follow: { says: ["Replace"], edit: handoverManifest },
  },
]);
