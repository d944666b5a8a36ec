import { defineCommand } from "../command-line/command-line.ts";
import { proxyCommandLine } from "../proxy/proxy-options.ts";

/** Runs `leaderlab proxy` until it receives a signal. Exits with 1 if a port is in use. */
export const runProxy = defineCommand(proxyCommandLine, async (options, terminal) => {
  const { serveProxy } = await import("../proxy/serve-proxy.ts");
  return serveProxy(options, terminal);
});
