import { defineCommand } from "../command-line/command-line.ts";
import type { RunLab } from "../up/detach.ts";
import { addEtcdLogin, upCommandLine } from "../up/up-options.ts";

/** Runs `leaderlab up` until the lab is stopped, or with `--detach` until it is ready. */
export const runUp = defineCommand(upCommandLine, async (parsed, terminal) => {
  const options = addEtcdLogin(parsed, terminal.env);
  const run: RunLab = async (output, onReady) =>
    (await import("../up/run-lab.ts")).runLab(options, output, onReady);
  if (!options.isDetached) return run(terminal, () => {});
  return (await import("../up/detach.ts")).runDetached(options, terminal, run);
});
