import { parseAllDocuments, stringify } from "yaml";
import { readManifest } from "./recordings.ts";

export interface ClusterChanges {
  readonly image?: string;
  readonly shareProcessNamespace?: boolean;
  /** By default, the container has no readiness probe. */
  readonly readinessProbe?: object;
  readonly livenessProbe?: object;
  readonly hasSidecar?: boolean;
}

/** Renders the cluster of the recorded manifests with other probes. */
export function renderCluster(changes: ClusterChanges): string {
  const { image, shareProcessNamespace, readinessProbe, livenessProbe, hasSidecar } = changes;
  const [service, workload] = parseAllDocuments(readManifest("tcp-peer")).map((item) =>
    item.toJS(),
  );
  const pod = Object.assign(workload.spec.template.spec, { shareProcessNamespace });
  Object.assign(pod.containers[0], { readinessProbe, livenessProbe }, image && { image });
  if (hasSidecar) pod.containers.push({ name: "metrics", image: "metrics" });
  return [service, workload].map((object) => stringify(object)).join("---\n");
}
