import type { LndRelease } from "../config/lnd-release.ts";
import { hasChange } from "../versions/version-changes.ts";

/**
 * Why a node shuts down gracefully: a signal or StopDaemon, an error that lnd logs as critical, or a
 * failed health check. lnd's checks of disk space, certificate, Tor and remote signer are not simulated.
 */
export type ShutdownCause = "stopRequest" | "criticalError" | "chainCheck" | "leaderCheck";

/** Mirrors: lnd signal.ExitCode. */
const exits: Readonly<Record<ShutdownCause, { readonly code: number; readonly reason: string }>> = {
  stopRequest: { code: 0, reason: "stop requested" },
  criticalError: { code: 1, reason: "critical error or startup failure" },
  chainCheck: { code: 10, reason: "chain backend health check failed" },
  leaderCheck: { code: 15, reason: "leader status health check failed" },
};

/** Returns the exit code of a graceful shutdown, and the line with which lnd announces it. */
export function describeShutdown(cause: ShutdownCause, release: LndRelease) {
  if (!hasChange(release, "exitCodes")) return { code: 0, logText: "Gracefully shutting down." };
  const { code, reason } = exits[cause];
  return { code, logText: `Gracefully shutting down with exit code ${code} (${reason}).` };
}
