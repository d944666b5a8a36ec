import { launchLabWith } from "@leaderlab/lab-core";
import { spellFlag } from "@leaderlab/lab-core/messages";
import { labDefaults } from "@leaderlab/lab-core/options";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * Runs the stopped lab in `dir` for as long as `work` takes, so that a stopped lab changes through
 * the same API as a running one. It listens on free ports, so another lab may be using its own.
 */
export async function withTransientLab<T>(
  dir: string,
  { clock, random, err }: Terminal,
  work: (apiUrl: string) => Promise<T>,
): Promise<T> {
  const warn = (problem: string) => err(`leaderlab: ${escapeStrings(problem)}\n`);
  const context = { defaults: labDefaults.stored, clock, random, spell: spellFlag, warn };
  const lab = await launchLabWith(
    { dir, web: false, real: false },
    { ...context, isUnattended: false, isTransient: true },
  );
  return work(lab.apiUrl).finally(lab.stop);
}
