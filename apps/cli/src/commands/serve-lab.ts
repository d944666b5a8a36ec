import { defineCommand } from "../command-line/command-line.ts";
import { serveLabCommandLine } from "../serve-lab/serve-lab-options.ts";

/**
 * Runs `leaderlab serve-lab` until it receives a signal. Exits with 1 if a port is in use, and with
 * 2 for bad input.
 */
export const runServeLab = defineCommand(serveLabCommandLine, async (options, terminal) => {
  const { serveNodes } = await import("../serve-lab/serve-nodes.ts");
  return serveNodes(options, terminal);
});
