import { testAdvice } from "../../testing/advice/test-advice.ts";
import { applyTextEdits, soundManifest } from "../../testing/sound-clusters.ts";

const script =
  "#!/bin/sh\ntimeout 4 lncli --tlscertpath=/tls/tls.crt state | grep -q SERVER_ACTIVE";
const volume = "configMap: {name: bin}";

function buildManifest(command: string, source = volume): string {
  const mounted = applyTextEdits(soundManifest.replace(/exec: .*/, `exec: {command: ${command}}`), [
    ["volumeMounts:", "volumeMounts:\n            - {name: bin, mountPath: /s}"],
    ["volumes:", `volumes:\n        - {name: bin, ${source}}`],
  ]);
  return `${mounted}---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: bin}, data: {ready.sh: ${JSON.stringify(script)}}}\n`;
}

testAdvice("START009", [
  {
    variant: "a probe",
    file: "lnd.yaml",
    text: buildManifest("[/s/ready.sh]"),
    follow: {
      says: ["defaultMode: 0755"],
      edit: [[volume, "configMap: {name: bin, defaultMode: 0755}"]],
    },
  },
]);
