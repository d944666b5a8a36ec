import { readFileSync } from "node:fs";
import { type GenerateOptions, getPeerPort } from "@leaderlab/check-proxies";
import { buildFenceJob, buildSettings, loginsSql } from "./fence-objects.ts";
import { type Manifest, onlyIf, type Ports } from "./manifest.ts";
import { buildPod } from "./pod.ts";

/** Generates a StatefulSet of lnd nodes under the watchdog, with its Services and its scripts. */
export function generateKubernetes(options: GenerateOptions): string {
  const { nodes, network = "mainnet", isFenced = true, hasEtcdTls = true } = options;
  const [first] = nodes;
  const { grpcPort = 10_009, restPort = 8080 } = first ?? {};
  const ports = { grpcPort, restPort, peerPort: getPeerPort(first ?? {}) };
  const manifest = { ...options, ...ports, network, isFenced, hasEtcdTls };
  return [
    buildHeader(manifest) + buildServices(ports),
    buildStatefulSet(manifest),
    ...(isFenced ? [buildSettings(nodes.length)] : []),
    buildScripts(manifest),
    // kubectl applies objects in order. During an upgrade, an earlier Job could run the previous fence.sql, and succeed.
    ...(isFenced ? [buildFenceJob()] : []),
  ].join("---\n");
}

function buildHeader({ network, isFenced, hasEtcdTls }: Manifest): string {
  const etcd = hasEtcdTls ? "etcd with TLS" : "etcd";
  const database = isFenced
    ? `# - Postgres 15 or newer with TLS and a database \`lnd\`. Any replica that can be promoted must be synchronous.
#   Put its address into the ConfigMap lnd-settings.
`
    : `# - These flags for etcd: --max-txn-ops=16384 --max-request-bytes=104857600 --auto-compaction-retention=1h
`;
  const deadEnd = `# Use this file only for a test network, or for a cluster whose data is already in etcd. lnd will deprecate that
# backend, and no tool moves data out of it, so the pods create no new mainnet wallet.
`;
  return `${onlyIf(!isFenced, deadEnd)}# An lnd cluster on ${network}, with its data in ${isFenced ? "Postgres, fenced" : "etcd, unfenced"}. Follow docs/guides/kubernetes.md, and supply:
# - bitcoind, and ${etcd}. Put their addresses into the StatefulSet, and your public one into --externalip.
${database}# - A default StorageClass, for the channel backups.
# - These Secrets:
#     lnd                 wallet-password, bitcoind-user, bitcoind-password
#     lnd-tls             tls.cert, tls.key: the certificate that all pods share
${onlyIf(hasEtcdTls, "#     lnd-etcd            ca.crt, tls.crt, tls.key: etcd's CA, and a client certificate\n")}${onlyIf(
  isFenced,
  `#     lnd-postgres        ca.crt, password: Postgres's CA, and a new password for the pods' logins
#     lnd-postgres-admin  user, password: a superuser, for the Job lnd-fence
`,
)}
`;
}

function buildServices({ grpcPort, restPort, peerPort }: Ports): string {
  const apiPorts = `  - { name: grpc, port: ${grpcPort}, targetPort: grpc }
  - { name: rest, port: ${restPort}, targetPort: rest }`;
  const service = (name: string, extra: string, ports: string) => `apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
${extra}  selector: { app: lnd }
  ports:
${ports}
`;
  return `# The Service \`lnd\` points to the pod that is ready, which is the leader.
# A Service does not close connections to a pod that is no longer ready, and two pods may be ready after a partition.
# \`leaderlab proxy\` as a sidecar of clients closes them, and uses only one pod.
${service("lnd", "", apiPorts)}---
# Gives each pod a DNS name, standbys included.
${service("lnd-nodes", "  clusterIP: None\n  publishNotReadyAddresses: true\n", apiPorts)}---
# The leader's public address for peers. It is a separate Service, so that gRPC and REST stay private.
# Connections to a former leader close when it exits, or when the liveness probe kills it. If its whole machine
# hangs, peers notice only when their pings time out.
${service("lnd-peer", "  type: LoadBalancer\n", `  - { name: peer, port: ${peerPort}, targetPort: peer }`)}`;
}

function buildStatefulSet(manifest: Manifest): string {
  return `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd-nodes
  replicas: ${manifest.nodes.length}
  selector:
    matchLabels: { app: lnd }
  # A standby is never ready, so pods must not wait for each other.
  podManagementPolicy: Parallel
  # A rolling update would wait forever for a standby to be ready.
  updateStrategy: { type: OnDelete }
  # Keeps channel.backup when a pod is deleted. If kubectl refuses to update an older StatefulSet, see CHANGELOG.md.
  volumeClaimTemplates:
  - metadata: { name: backup }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  template:
    metadata:
      labels: { app: lnd }
    spec:
${buildPod(manifest)}`;
}

const readScript = (name: string) =>
  readFileSync(new URL(`../../../../../../examples/cluster/${name}`, import.meta.url), "utf8");

function buildScripts({ isFenced }: Manifest): string {
  const entry = (name: string, text = readScript(name)) =>
    `  ${name}: |\n${text.trimEnd().replace(/^(?=.)/gm, "    ")}\n`;
  const entries = ["watchdog.sh", "pod-wallet.sh", "create-wallet.sh"].map((name) => entry(name));
  if (isFenced) entries.push(entry("logins.sql", loginsSql), entry("fence.sql"));
  return `apiVersion: v1
kind: ConfigMap
metadata:
  name: lnd-scripts
data:
${entries.join("")}`;
}
