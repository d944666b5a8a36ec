import { runLncli as run } from "@leaderlab/lncli";
import { thisMachine } from "@leaderlab/lncli/this-machine";
import { type ExitStatus, exitBySignal, firstSignal, type Terminal } from "../terminal/terminal.ts";

/** Runs `leaderlab lncli`, which works with both simulated and real nodes. */
export async function runLncli(argv: readonly string[], terminal: Terminal): Promise<ExitStatus> {
  const cancelOnSignal = () => {
    const abortController = new AbortController();
    void firstSignal(terminal, { exitStatus: exitBySignal }).then(() => abortController.abort());
    return abortController.signal;
  };
  return { code: await run(argv, { ...terminal, machine: thisMachine, cancelOnSignal }) };
}
