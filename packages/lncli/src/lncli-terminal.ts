import type { Clock, Random } from "@leaderlab/clock";
import type { Files } from "@leaderlab/lnd-sim";
import type { LndEnvironment } from "@leaderlab/lnd-sim/environment";
import type { Connection, ConnectionOptions } from "./connection.ts";

/** What lncli needs of its process. */
export interface LncliTerminal {
  readonly clock: Clock;
  readonly random: Random;
  readonly env: LndEnvironment["variables"];
  readonly input: {
    /** Whether input comes from a terminal, not from a pipe or a file. */
    readonly isTerminal: boolean;
    /** The next line with its line end; empty after the last one. Rejects with the signal's reason. */
    readLine(signal?: AbortSignal): Promise<Buffer>;
    /** The next line without its line end, not shown while it is typed; undefined without one. */
    readHiddenLine(signal?: AbortSignal): Promise<Buffer | undefined>;
  };
  /** The process's files and connections. */
  readonly machine: LncliMachine;
  out(text: string): void;
  err(text: string): void;
  /**
   * Aborts at the first signal that asks the process to end; from now on a signal no longer ends it. The verbs that ask
   * or wait do so, and end with `context canceled`. Mirrors: lncli getContext.
   */
  cancelOnSignal(): AbortSignal;
}

/** The machine that lncli runs on: `thisMachine`, or one in memory. */
export interface LncliMachine {
  readonly files: Pick<Files, "read" | "write" | "remove">;
  /** Where users have their files. */
  environment(variables: LndEnvironment["variables"]): LndEnvironment;
  /** Whether a PEM file contains a certificate that can be read. */
  hasCertificate(pem: Buffer): boolean;
  /** Loads what makes connections; they are dialled at their first call. */
  loadConnect(): Promise<(options: ConnectionOptions, clock: Clock) => Connection>;
}
