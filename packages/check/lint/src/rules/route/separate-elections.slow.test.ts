import { createCase, flag } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { soundCompose, soundManifest } from "../../testing/sound-clusters.ts";

const closedEtcd =
  "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: etcd, namespace: pay}, spec: {podSelector: {matchLabels: {app: etcd}}, ingress: []}}";

const lndRule = "{from: [{podSelector: {matchLabels: {app: lnd}}}], ports: [{port: 2379}]}";

testAdvice("ROUTE003", [
  createCase(
    soundManifest,
    ["prefix=leader", "prefix=$(POD)"],
    "the same cluster.etcd-election-prefix",
  ),
  createCase(soundManifest, [flag("db.etcd.disabletls"), ""], "Set db.etcd.disabletls"),
  createCase(soundCompose, ["host=etcd1", "host=ectd"], "Use the host etcd1"),
  {
    variant: "a NetworkPolicy that closes etcd",
    file: "lnd.yaml",
    text: `${soundManifest}---\n${closedEtcd}\n`,
    follow: {
      says: [`ingress rule ${lndRule}`],
      edit: [["ingress: []", `ingress: [${lndRule}]`]],
    },
  },
]);
