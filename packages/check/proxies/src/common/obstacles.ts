import { isRestPort, type PooledServer } from "@leaderlab/check-model";
import type { ProxyEngine } from "./proxy-engine.ts";

/** The advice for a proxy that `check` cannot run. */
export const testYourself = "start the proxy yourself and check it with --url";

/**
 * Explains a setting with an address or a file that the lab's copy does not replace. Removing it
 * would change what the proxy does.
 */
export const explainOutsideAccess = (setting: string | undefined) =>
  setting &&
  `\`${setting}\` would use a real address or file of yours; check a copy without that setting`;

/** Creates a `findObstacle` that looks for such settings, whose names `pattern` captures in a line. */
export function refuseSettings(pattern: RegExp): ProxyEngine["findObstacle"] {
  const find = (text = "") =>
    text.split("\n").flatMap((line) => pattern.exec(line)?.slice(1).find(Boolean) ?? [])[0];
  // The setting may be in a site that the copy leaves out.
  return async ({ text }, createCopy) =>
    find(text) && explainOutsideAccess(find(await createCopy())?.replace("{file.", "{file.*}"));
}

/**
 * Returns whether a health check's port is known to be lnd's: the server's own, or a REST port beside
 * its gRPC port. The copy would turn any other port into lnd's, and so hide a mistake.
 */
export const isLndCheckPort = ({
  port,
  checkPort = port,
}: Pick<PooledServer, "port" | "checkPort">) =>
  checkPort === port || (isRestPort(checkPort) && !isRestPort(port));

export const otherCheckPort = `its health check may ask another program than lnd; ${testYourself}`;
