import { type NodePool, runNetworkProbe } from "@leaderlab/check-held-nodes";
import type { ParsedProbe } from "@leaderlab/check-model";

/**
 * Returns whether an httpGet, tcpSocket or grpc probe is aimed at another program than lnd, such as
 * a health sidecar. Its port is then not one of lnd's, and either another container of the pod
 * declares that port, or lnd has no route for its path.
 */
export async function targetsOtherProgram(
  { probe: { action }, sidecarPorts = [] }: ParsedProbe,
  nodes: NodePool,
): Promise<boolean> {
  if (action.kind === "exec") return false;
  const node = await nodes.node("SERVER_ACTIVE");
  if (node.connects(action.port)) return false;
  if (sidecarPorts.includes(action.port)) return true;
  if (action.kind !== "http") return false;
  // The scheme may be the probe's mistake, and a listener answers the wrong one with 400.
  for (const scheme of ["https", "http"] as const) {
    const { status } = await runNetworkProbe({ ...action, scheme, port: node.ports.rest }, node);
    if (status === 404) return true;
  }
  return false;
}
