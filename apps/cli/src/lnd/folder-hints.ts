import { join } from "node:path";
import type { LndConfig, NodeExit } from "@leaderlab/lnd-node";
import { systemEnvironment } from "@leaderlab/lnd-node/environment";

/** Returns a notice if the node writes to lnd's default folder, which a real lnd would use too. */
export function describeDefaultFolder({ lndDir }: LndConfig): string | undefined {
  if (lndDir !== systemEnvironment().appDir("lnd")) return undefined;
  return `this node keeps its files in ${lndDir}, the default folder of a real lnd. Pass --lnddir to use another.`;
}

/** Explains lnd's exit on a channel backup that it cannot decrypt. Undefined for any other exit. */
export function explainForeignBackup(
  { networkDir }: LndConfig,
  exit: NodeExit,
): string | undefined {
  if (!exit.message?.includes("unable to extract on disk encrypted SCB")) return undefined;
  return (
    `${join(networkDir, "channel.backup")} belongs to another wallet, as do the macaroons beside it. ` +
    "This happens when the database is new but the folder is not, for example after a restart of an in-memory etcd. " +
    "Pass --lnddir with a new folder."
  );
}
