import type { Lab } from "@leaderlab/lab-core";
import { runCommand } from "../../apps/cli/src/run-command.ts";
import { createFakeTerminal } from "../../packages/lnd/lncli/src/testing/fake-terminal.ts";
import { clock } from "../real-cluster/wait-for.ts";

/** Runs a command on a lab, in this process, and returns what it printed. */
export async function runLabCommand(lab: Lab, line: string): Promise<string> {
  const terminal = createFakeTerminal({ clock, env: { LEADERLAB_API: lab.apiUrl } });
  await runCommand(line.split(" "), terminal);
  return terminal.seen;
}
