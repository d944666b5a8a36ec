import { rmSync } from "node:fs";
import { createScaledClock } from "@leaderlab/clock";
import { createRunFolder } from "@leaderlab/cluster/run-folder";
import { startPlayground } from "@leaderlab/playground";
import { readFlagValues } from "../command-line/command-line.ts";
import { CommandError } from "../command-line/usage-error.ts";
import { readLabInfo } from "../lab-folder/lab-info.ts";
import { LabFolderError } from "../lab-folder/lab-paths.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { describeLab } from "./describe-lab.ts";
import { startLab } from "./start-lab.ts";
import { openStoredLab, type StoredLab } from "./stored-lab.ts";
import { upCommandLine } from "./up-options.ts";

/**
 * Runs the stopped lab in `dir` for as long as `work` takes, so that a stopped lab changes through
 * the same API as a running one. It listens on free ports, so another lab may be using its own.
 */
export async function withTransientLab<T>(
  dir: string,
  terminal: Terminal,
  work: (apiUrl: string) => Promise<T>,
): Promise<T> {
  const given = { ...readFlagValues(upCommandLine, new Map([["dir", [dir]]])), isTransient: true };
  const warn = (problem: string) => terminal.err(`leaderlab: ${escapeStrings(problem)}\n`);
  const clock = createScaledClock(terminal.clock);
  const folder = createRunFolder();
  const deps = { terminal, clock, random: terminal.random, folder, warn, requestStop() {} };
  let stored: StoredLab | undefined;
  try {
    stored = await openStoredLab(dir, given, deps);
    if (stored.isNew) {
      throw new LabFolderError(
        `the first start of the lab in ${stored.paths.dir} did not finish. Run \`leaderlab up\` again.`,
      );
    }
    const { options, paths, manifest } = stored;
    const started = await startLab(options, { ...deps, stored, stopped: new Promise(() => {}) });
    const { cluster, network, manager } = started;
    try {
      // Apart from the nodes, the connection details stay those of the lab's last start.
      const apiUrl = `http://${options.apiListen}:${manifest.ports["api"]}/`;
      const last = readLabInfo(paths);
      manager.onChange = async () => {
        const info = describeLab(started, { ...options, apiUrl });
        await stored?.publish({ ...info, ...last, nodes: info.nodes });
      };
      const served = { cluster, network, lab: manager, clock: terminal.clock, connection: {} };
      const playground = await startPlayground({ ...served, port: 0, hasPage: false });
      return await work(playground.url).finally(playground.stop);
    } finally {
      await started.stop();
    }
  } catch (error) {
    // The API has explained its own errors.
    const problem = error instanceof CommandError ? undefined : stored?.explainFailure(error);
    throw problem === undefined ? error : new LabFolderError(problem);
  } finally {
    await stored?.close();
    rmSync(folder, { recursive: true, force: true });
  }
}
