import type { RunLncli } from "@leaderlab/check-probes";
import type { Clock, Random } from "@leaderlab/clock";
import type { Terminal } from "../terminal/terminal.ts";
import { runLncli } from "./run-lncli.ts";

/**
 * Creates the `lncli` that `check` provides to probes. It runs in this process, because Node's
 * startup time would make it much slower than the real lncli. Its standard input is empty, and
 * aborting a call acts like SIGTERM.
 */
export function lncliInProcess(deps: { readonly clock: Clock; readonly random: Random }): RunLncli {
  return async ({ argv, env, out, err, signal }) => {
    const terminal: Terminal = {
      ...deps,
      startedMs: deps.clock.now(),
      env,
      hasColor: false,
      input: emptyInput,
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
    const exitStatus = await runLncli(argv, terminal);
    return "code" in exitStatus ? exitStatus.code : 1;
  };
}

const emptyInput: Terminal["input"] = {
  isTerminal: false,
  readLine: async () => Buffer.alloc(0),
  readHiddenLine: async () => undefined,
};
