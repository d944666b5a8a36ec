import type { RunLncli } from "@leaderlab/check/run";
import type { Clock, Random } from "@leaderlab/clock";
import type { Terminal } from "../terminal/terminal.ts";
import { runLncli } from "./run-lncli.ts";

/**
 * `leaderlab lncli` for the probes that `check` runs: in this process, so that it responds as fast as lnd's own,
 * without the start of another Node. It has no input; a caller that gives up ends it as SIGTERM does.
 */
export function lncliInProcess(parts: {
  readonly clock: Clock;
  readonly random: Random;
}): RunLncli {
  return async ({ argv, env, out, err, signal }) => {
    const terminal: Terminal = {
      ...parts,
      startedMs: parts.clock.now(),
      env,
      hasColor: false,
      input: noInput,
      out,
      err,
      onSignal: (listener) => {
        const end = () => listener("SIGTERM");
        if (signal.aborted) end();
        else signal.addEventListener("abort", end, { once: true });
      },
      onExit: () => {},
      end: () => {},
    };
    const ending = await runLncli(argv, terminal);
    return "code" in ending ? ending.code : 1;
  };
}

const noInput: Terminal["input"] = {
  isTerminal: false,
  readLine: async () => Buffer.alloc(0),
  readHiddenLine: async () => undefined,
};
