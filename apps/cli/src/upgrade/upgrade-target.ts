import type { LndRelease } from "@leaderlab/lnd-node/release";
import { createRunFolder, removeRunFolder } from "@leaderlab/lnd-node/run-folder";
import { InputError } from "@leaderlab/options";
import type { Terminal } from "../terminal/terminal.ts";
import type { LndChoice } from "./lnd-choice.ts";
import type { UpgradeOptions } from "./upgrade-options.ts";

/** The lnd of one run. */
export interface UpgradeTarget {
  readonly version: string;
  /** That release or, if leaderlab does not know it, the newest one before it. */
  readonly release: LndRelease;
  /** The folder with real lnd and btcd. Undefined if the run is simulated. */
  readonly folder?: string;
  /** Such as `simulated lnd 0.22.0`, or `real lnd 0.22.0 (PATH)`. */
  readonly program: string;
}

/** Identifies both programs before the first run, which can take long. Rejects with an InputError. */
export async function identifyTargets(
  options: Pick<UpgradeOptions, "from" | "to">,
  terminal: Terminal,
): Promise<{ readonly from: UpgradeTarget; readonly to: UpgradeTarget }> {
  const from = await identify("--from", options.from, terminal);
  const to = await identify("--to", options.to, terminal);
  // Two builds of one release, or a release and its simulation, are worth comparing too.
  if (compareVersions(from.version, to.version) <= 0) return { from, to };
  throw new InputError(
    `--to is lnd ${to.version}, which is older than the ${from.version} of --from. Swap them.`,
  );
}

async function identify(
  flag: string,
  choice: LndChoice,
  { clock, env }: Terminal,
): Promise<UpgradeTarget> {
  if (!("folder" in choice))
    return { version: choice.version, release: choice, program: `simulated lnd ${choice.version}` };
  const { findLndPrograms, Launcher, RealRunError } = await import("@leaderlab/real-lnd/programs");
  const folder = createRunFolder("upgrade");
  const launcher = new Launcher({ clock, folder, env: { PATH: env["PATH"] } });
  try {
    const { version, release, lnd } = await findLndPrograms(choice.folder, launcher);
    return { version, release, folder: choice.folder, program: `real lnd ${version} (${lnd})` };
  } catch (error) {
    throw error instanceof RealRunError ? new InputError(`${flag}: ${error.message}`) : error;
  } finally {
    await launcher.close();
    removeRunFolder(folder);
  }
}

/** Ignores suffixes, so a release candidate counts as its release. */
function compareVersions(a: string, b: string): number {
  const strip = (version: string) => version.replace(/-.*/, "");
  return strip(a).localeCompare(strip(b), "en", { numeric: true });
}
