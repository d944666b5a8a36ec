import { testAdvice } from "../../testing/advice/test-advice.ts";
import { guardedManifest, handoverManifest } from "../../testing/guarded-clusters.ts";
import { applyTextEdits, type TextEdit } from "../../testing/sound-clusters.ts";

const dataInEtcd: TextEdit = ["backend=postgres", "backend=etcd"];

testAdvice("ROUTE008", [
  {
    variant: "the data is in etcd",
    file: "lnd.yaml",
    text: applyTextEdits(handoverManifest, [dataInEtcd]),
    follow: {
      says: ["Remove WATCHDOG_LEASE_FILE"],
      edit: applyTextEdits(guardedManifest, [dataInEtcd]),
    },
  },
]);
