import type { SourceText } from "@leaderlab/check-model";

type Variant = SourceText & { readonly variant: string };

export const readinessCheck = "timeout 4 lncli state | grep -q SERVER_ACTIVE";
export const livenessCheck = "timeout 4 lncli state >/dev/null";
/** The fields of a StatefulSet whose pods do not wait for each other. */
export const parallel = "podManagementPolicy: Parallel, updateStrategy: {type: OnDelete}";

const image = "lightninglabs/lnd:v0.21.0-beta";
const nodeFlags = [
  "--rpclisten=0.0.0.0:10009",
  "--restlisten=0.0.0.0:8080",
  "--wallet-unlock-password-file=/run/password",
];
const clusterFlags = [
  ...nodeFlags,
  "--db.backend=postgres",
  "--db.postgres.dsn=postgres://db/lnd",
  "--db.etcd.host=etcd:2379",
  "--cluster.enable-leader-election",
];

/** Mounts the wallet password and the certificate that all nodes share. */
const mounts = [
  "{name: lnd, mountPath: /run}",
  ...["tls.cert", "tls.key"].map(
    (file) => `{name: lnd, mountPath: /root/.lnd/${file}, subPath: ${file}}`,
  ),
].join(", ");
const volumes = [
  "./secrets:/run",
  "./tls.cert:/root/.lnd/tls.cert",
  "./tls.key:/root/.lnd/tls.key",
];

/** Renders the handler of an exec probe. */
export const exec = (script: string) => `exec: {command: [sh, -c, ${JSON.stringify(script)}]}`;

/** Renders a probe of a container, given its handler. */
export const probe = (handler: string, role = "readiness") =>
  `${role}Probe: {${handler}, timeoutSeconds: 5}`;

interface WorkloadOptions {
  /** Default: StatefulSet. */
  readonly kind?: string;
  /** Default: three replicas with `Parallel` pod management and `OnDelete` updates. */
  readonly spec?: string;
  readonly pod?: string;
  readonly flags?: readonly string[];
  readonly objects?: readonly string[];
}

/** Renders a cluster on Kubernetes whose container has these fields. */
export function kubernetesCluster(container: string, options: WorkloadOptions = {}): Variant {
  const { kind = "StatefulSet", spec = `replicas: 3, ${parallel}`, pod = "" } = options;
  const { flags = clusterFlags, objects = [] } = options;
  const workload = `apiVersion: apps/v1
kind: ${kind}
metadata: {name: lnd}
spec: {${spec}, selector: {matchLabels: {app: lnd}},
  template: {metadata: {labels: {app: lnd}}, spec: {shareProcessNamespace: true, volumes: [{name: lnd, secret: {secretName: lnd}}], ${pod}containers: [
    {name: lnd, image: "${image}", volumeMounts: [${mounts}], args: ${JSON.stringify(flags)},
     ${container}}]}}}
`;
  const variant = `a ${kind} with ${spec}`;
  return { variant, file: "lnd.yaml", text: [workload, ...objects].join("\n---\n") };
}

/** Renders one node without an election on Kubernetes. */
export function kubernetesNode(container: string, options: WorkloadOptions = {}): Variant {
  const source = kubernetesCluster(container, {
    spec: "replicas: 1",
    flags: nodeFlags,
    ...options,
  });
  return { ...source, variant: "a single node on Kubernetes" };
}

/** Renders a Service that selects the pods of `kubernetesCluster`. */
export const service = (fields = "") =>
  `{apiVersion: v1, kind: Service, metadata: {name: lnd}, spec: {${fields}selector: {app: lnd}, ports: [{port: 10009}]}}`;

/** Renders a disruption budget for the pods of `kubernetesCluster`. */
export const budget = (field: string) =>
  `{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: lnd}, spec: {${field}, selector: {matchLabels: {app: lnd}}}}`;

/** Renders the healthcheck of a Compose service. */
export const healthcheck = (script: string) =>
  `healthcheck: {test: ${JSON.stringify(script)}, timeout: 5s}`;

const composeService = (name: string, flags: readonly string[], fields: string) =>
  `  ${name}: {image: "${image}", init: true, restart: always, volumes: ${JSON.stringify(volumes)}, command: ${JSON.stringify(flags)},\n    ${fields}}\n`;

/** Renders two nodes in Compose that both have these fields, and an app that waits for them. */
export function composeCluster(fields: string, condition = "service_started"): Variant {
  const nodes = ["lnd-1", "lnd-2"].map((name) =>
    composeService(name, [...clusterFlags, `--cluster.id=${name}`], fields),
  );
  const app = `  app: {image: app, depends_on: {lnd-1: {condition: ${condition}}, lnd-2: {condition: ${condition}}}}\n`;
  const text = `services:\n${nodes.join("")}${app}`;
  return { variant: `a Compose cluster with ${condition}`, file: "compose.yaml", text };
}

/** Renders one node without an election in Compose, and an app that waits for it. */
export function composeNode(fields: string, condition = "service_healthy"): Variant {
  const app = `  app: {image: app, depends_on: {lnd: {condition: ${condition}}}}\n`;
  const text = `services:\n${composeService("lnd", nodeFlags, fields)}${app}`;
  return { variant: "a single node in Compose", file: "compose.yaml", text };
}
