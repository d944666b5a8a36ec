import { testAdvice } from "../../testing/advice/test-advice.ts";
import { applyTextEdits, soundManifest } from "../../testing/sound-clusters.ts";

const onMainnet = applyTextEdits(soundManifest, [
  ["--bitcoin.signet", "--bitcoin.mainnet\n            - --fee.url=https://fees"],
  ["@pg:", "@db-rw:"],
]).concat(`---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db, namespace: pay}
spec: {instances: 1}
`);
const synchronous = "instances: 3, postgresql: {synchronous: {method: any, number: 1}}";

testAdvice("ROUTE014", [
  {
    variant: "a wallet that anyone can create",
    file: "lnd.yaml",
    text: onMainnet.replace("args:", "args:\n            - --wallet-unlock-allow-create"),
    follow: { says: ["Remove the option"], edit: onMainnet },
  },
  {
    variant: "asynchronous replicas",
    file: "lnd.yaml",
    text: onMainnet.replace("instances: 1", "instances: 3"),
    follow: { says: ["spec.postgresql.synchronous"], edit: [["instances: 3", synchronous]] },
  },
]);
