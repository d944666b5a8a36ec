import { setFlagsFromString } from "node:v8";

/**
 * V8's threshold for optimizing a function, in bytes of bytecode executed. With Node 20's default,
 * a fifteenth of this, a command of a few seconds spends a quarter of its CPU time optimizing code
 * that hardly runs again. Later versions of Node have a higher threshold and no longer accept the flag.
 */
const interruptBudget = 1_000_000;
const defaultInterruptBudget = 67_584;
const node20V8Prefix = "11.3.";

const setInterruptBudget = (bytes: number) => setFlagsFromString(`--interrupt-budget=${bytes}`);

/** Makes V8 optimize only the hottest code. This affects the whole process. */
export function tuneJitForShortRun(): void {
  if (!process.versions.v8.startsWith(node20V8Prefix)) return;
  setInterruptBudget(interruptBudget);
  // V8 rejects Node's precompiled modules while a flag is changed, and a worker loads about a hundred of them.
  process.once("worker", (worker) => {
    setInterruptBudget(defaultInterruptBudget);
    worker.once("message", () => setInterruptBudget(interruptBudget));
  });
}
