import { testAdvice } from "../../testing/advice/test-advice.ts";
import { soundManifest } from "../../testing/sound-clusters.ts";

testAdvice("ROUTE012", [
  {
    variant: "a StatefulSet",
    file: "lnd.yaml",
    text: soundManifest.replace("db.backend=postgres", "db.backend=etcd"),
    follow: { says: ["db.backend=postgres"], edit: soundManifest },
  },
]);
