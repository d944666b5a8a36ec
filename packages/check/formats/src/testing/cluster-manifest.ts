/** The flags of a node in a cluster. */
export const clusterFlags =
  "--db.backend=etcd --db.etcd.host=etcd:2379 --cluster.enable-leader-election";

/** Additions to `clusterManifest`, each as entries of a YAML flow map. */
export interface ClusterManifestOptions {
  /** Default: `args` with `clusterFlags`. */
  readonly container?: string;
  readonly pod?: string;
  /** Default: three replicas with `Parallel` pod management and `OnDelete` updates. */
  readonly spec?: string;
  readonly image?: string;
  readonly objects?: readonly string[];
}

/** Renders lnd's flags as a container's `args`. */
export const toArgs = (flags: string) => `args: ${JSON.stringify(flags.split(" "))}`;

/** Renders a script as a container's `command`. */
export const toShell = (script: string) => `command: [sh, -c, ${JSON.stringify(script)}]`;

/** Renders a ConfigMap or Secret. */
export const configObject = (kind: string, name: string, data: object, field = "data") =>
  `{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}}, ${field}: ${JSON.stringify(data)}}`;

/** Renders a StatefulSet that breaks no rule by default. */
export function clusterManifest(options: ClusterManifestOptions = {}): string {
  const {
    container = toArgs(clusterFlags),
    pod = "",
    spec = "replicas: 3, podManagementPolicy: Parallel, updateStrategy: {type: OnDelete}",
    image = "lightninglabs/lnd:v0.20.1-beta",
    objects = [],
  } = options;
  const probe = `readinessProbe: {exec: {${toShell("timeout 4 lncli state | grep -q SERVER_ACTIVE")}}, periodSeconds: 5}`;
  const podSpec = `{shareProcessNamespace: true, containers: [{name: lnd, image: "${image}",\n ${probe},\n ${container}}],\n ${pod}}`;
  const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: lnd}, spec: {${spec},\n template: {metadata: {labels: {app: lnd}}, spec: ${podSpec}}}}`;
  return [set, ...objects].join("\n---\n");
}
