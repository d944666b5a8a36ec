export { createFakeTerminal, type FakeTerminalOptions, runAt } from "./fake-terminal.ts";
export { startSimulatedNode, temporaryFolder } from "./simulated-node.ts";
