import type { Clock, Random } from "@leaderlab/clock";
import type { Files } from "@leaderlab/lnd-node";
import type { LndEnvironment } from "@leaderlab/lnd-node/environment";
import type { Connection, ConnectionOptions } from "./connection.ts";

/** The process environment that lncli runs in. */
export interface LncliTerminal {
  readonly clock: Clock;
  readonly random: Random;
  readonly env: LndEnvironment["variables"];
  readonly input: {
    /** Whether input comes from a TTY instead of a pipe or a file. */
    readonly isTerminal: boolean;
    /**
     * Reads the next line, including its line ending, or an empty buffer at end of input. Rejects
     * if the signal aborts.
     */
    readLine(signal?: AbortSignal): Promise<Buffer>;
    /**
     * Reads a line without echoing it, and strips its line ending. Resolves to undefined at end of
     * input.
     */
    readHiddenLine(signal?: AbortSignal): Promise<Buffer | undefined>;
  };
  /** Access to files and the network. */
  readonly machine: LncliMachine;
  out(text: string): void;
  err(text: string): void;
  /**
   * Returns a signal that aborts on the first termination signal, instead of letting that kill the
   * process. Commands that prompt or wait use it to fail with `context canceled`. Mirrors: lncli
   * getContext.
   */
  cancelOnSignal(): AbortSignal;
}

/** The machine that lncli runs on: `thisMachine`, or a simulated one. */
export interface LncliMachine {
  readonly files: Pick<Files, "read" | "write" | "remove">;
  /** Returns the home and application directories for these environment variables. */
  environment(variables: LndEnvironment["variables"]): LndEnvironment;
  /** Whether a PEM file contains a valid certificate. */
  hasCertificate(pem: Buffer): boolean;
  /** Lazily loads the function that creates connections. A connection dials on its first call. */
  loadConnect(): Promise<(options: ConnectionOptions, clock: Clock) => Connection>;
}
