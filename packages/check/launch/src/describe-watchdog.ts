import {
  baseName,
  type ConfEntry,
  findGuardedCommand,
  type Guard,
  getElectionPrefix,
  type Handover,
  hasWiderPrefix,
  leaseFileVariable,
  type ProcessSpec,
  type WatchdogLaunch,
} from "@leaderlab/check-model";
import type { StartupResult } from "@leaderlab/check-shell";

/**
 * Applies the script's own conditions for the handover to its command and variables. `files` are
 * those that it can read. Without the script among them, it is taken to be the current one. Whether
 * the lease file opens and etcd lets the watchdog write shows only at run time.
 */
export function decideHandover(
  { argv: [program = ""], env }: Pick<ProcessSpec, "argv" | "env">,
  files: StartupResult["files"],
): Handover {
  if (!env.get(leaseFileVariable)) return "off";
  const scripts = Object.entries(files).filter(([path, text]) =>
    findGuardedCommand([path, "lnd"], () => text),
  );
  if (scripts.some(([, text]) => !text.includes(leaseFileVariable))) return "unsupported";
  return baseName(program) === "lnd" && !files[program]?.startsWith("#!") ? "on" : "wrapped";
}

/**
 * Turns the handover off if the watchdog guards lnd through a wider prefix, because the script then
 * cannot tell whose key it has found. With any other mismatch it kills lnd, which ROUTE003 reports.
 */
export function matchPrefix(
  watchdog: WatchdogLaunch,
  entries: readonly ConfEntry[],
): WatchdogLaunch {
  return watchdog.handover === "on" && hasWiderPrefix(watchdog, getElectionPrefix({ entries }))
    ? { ...watchdog, handover: "wider-prefix" }
    : watchdog;
}

/** Returns what protects every one of a node's replicas. */
export function summarizeGuard(watchdogs: readonly (WatchdogLaunch | undefined)[]): Guard {
  return {
    hasWatchdog: watchdogs.every((watchdog) => watchdog?.isLndDetached === false),
    hasHandover: watchdogs.every((watchdog) => watchdog?.handover === "on"),
  };
}
