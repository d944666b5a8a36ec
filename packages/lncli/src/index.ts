/**
 * A reimplementation of lncli, for real and simulated nodes.
 *
 * @example
 * const exitCode = await runLncli(["--network=regtest", "state"], { ...terminal, machine: thisMachine });
 * @module
 */
export { connectInMemory, type NodeInMemory, type PortInMemory } from "./connect-in-memory.ts";
export type { Connection, ConnectionOptions } from "./core/connection.ts";
export { networks, splitGlobalFlags } from "./core/global-flags.ts";
export type { LncliMachine, LncliTerminal } from "./core/lncli-terminal.ts";
export { withOneSpace } from "./one-space.ts";
export { runLncli } from "./run-lncli.ts";
