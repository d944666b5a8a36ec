import { type Clock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { labDefaults } from "../options/lab-defaults.ts";
import type { LabOptions } from "../options/lab-options.ts";
import { resolveSettings } from "../options/lab-settings.ts";
import { openStoredLab } from "../storage/stored-lab.ts";

export const freePorts = { port: 0, etcdPort: 0, restPort: 0, rpcPort: 0 };

/** Opens a lab's folder with the defaults of `up --dir`, without starting any node. */
export function openFolder(
  options: LabOptions & { readonly dir: string },
  warnings: string[],
  clock: Clock = createRealClock(),
) {
  const warn = (text: string) => warnings.push(text);
  const deps = { clock, realClock: clock, random: createSystemRandom(), warn };
  return openStoredLab(options.dir, resolveSettings(options, labDefaults.stored), deps);
}
