export { connectInMemory, type NodeInMemory, type PortInMemory } from "./connect-in-memory.ts";
export { networks, splitGlobalFlags } from "./core/global-flags.ts";
export type { LncliMachine, LncliTerminal } from "./core/lncli-terminal.ts";
export { withOneSpace } from "./one-space.ts";
export { runLncli } from "./run-lncli.ts";
