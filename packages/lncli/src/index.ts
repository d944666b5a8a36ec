export { connectInMemory, type NodeInMemory, type PortInMemory } from "./connect-in-memory.ts";
export type { Connection, ConnectionOptions } from "./connection.ts";
export { networks } from "./global-flags.ts";
export type { LncliMachine, LncliTerminal } from "./lncli-terminal.ts";
export { withOneSpace } from "./one-space.ts";
export { runLncli } from "./run-lncli.ts";
