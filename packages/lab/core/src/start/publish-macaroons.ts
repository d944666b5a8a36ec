import { join } from "node:path";
import { NodeFiles } from "../folder/node-files.ts";
import type { LabManager } from "../nodes/lab-manager.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";

/**
 * Brings `.env` up to date after a node has changed its macaroon files. If `revoker` has revoked the
 * cluster's macaroons, the other nodes first get its files. Never rejects, because a node waits for it.
 */
export async function publishMacaroons(
  manager: LabManager,
  { cluster, deps, lifecycle }: LabNodes,
  revoker: string | undefined,
): Promise<void> {
  const getFiles = (name: string) =>
    new NodeFiles(join(deps.paths.nodes, name), deps.stored?.store);
  try {
    if (revoker !== undefined && cluster.nodes.some(({ name }) => name === revoker)) {
      for (const node of cluster.nodes) {
        getFiles(node.name).followRevocation(getFiles(revoker));
        node.forgetMacaroon();
      }
    }
    await manager.onChange();
  } catch (error) {
    lifecycle.warn(`.env may have an outdated macaroon: ${(error as Error).message}`);
  }
}
