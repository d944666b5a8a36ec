import { testAdvice } from "../../testing/advice/test-advice.ts";
import { guardedManifest } from "../../testing/guarded-clusters.ts";
import { soundManifest } from "../../testing/sound-clusters.ts";

const fence = { "fence.sql": "SELECT lnd_fence.add_node(login) FROM logins;" };

const fenceObject = `---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: fence}, data: {sql: "${fence["fence.sql"]}"}}\n`;

testAdvice("ROUTE009", [
  {
    variant: "a StatefulSet",
    file: "lnd.yaml",
    text: soundManifest + fenceObject,
    follow: { says: ["watchdog.sh"], edit: guardedManifest + fenceObject },
  },
]);
