import { statSync } from "node:fs";
import { resolve } from "node:path";
import { findProgram, requirePosix } from "@leaderlab/files/system";
import { findClosestRelease, type LndRelease, lndReleases } from "@leaderlab/lnd-node/release";
import type { Launcher } from "./launcher.ts";
import { RealRunError } from "./real-run-error.ts";

/** The programs of a lab on real lnd. */
export interface LndPrograms {
  /** The absolute path of lnd. */
  readonly lnd: string;
  readonly btcd: string;
  /** lnd's version without its usual suffix, such as `0.22.0` or `0.23.0-beta.rc1`. */
  readonly version: string;
  /** The newest release that leaderlab knows, and that is not newer than this lnd. */
  readonly release: LndRelease;
}

/** Finds the version in the output of `lnd --version`. */
export const lndVersionPattern = /^(?!lncli)\S+ version (\d\S+) commit=/m;

const programs = {
  lnd: {
    pattern: lndVersionPattern,
    releases: "https://github.com/lightningnetwork/lnd/releases",
  },
  btcd: {
    pattern: /^btcd\S* version (\d\S+)/m,
    releases: "https://github.com/btcsuite/btcd/releases",
  },
} as const;

/** Finds lnd and btcd in a folder. Rejects with a RealRunError that says what to install. */
export async function findLndPrograms(folder: string, launcher: Launcher): Promise<LndPrograms> {
  requirePosix("a lab on real lnd");
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new RealRunError(`${folder} is not a folder. Name the folder that has lnd and btcd.`);
  const identify = async (name: keyof typeof programs) => {
    const { pattern, releases } = programs[name];
    const advice = `Put the ${name} for this system from ${releases} there.`;
    const path = findProgram(name, [resolve(folder)]);
    if (path === undefined)
      throw new RealRunError(`${folder} has no executable file named ${name}. ${advice}`);
    const lines = await launcher.run({ command: [path, "--version"] }).catch((error: Error) => {
      throw new RealRunError(`${error.message}\n${advice}`);
    });
    const version = pattern.exec(lines.join("\n"))?.[1];
    if (version !== undefined) return { path, version: version.replace(/-beta$/, "") };
    throw new RealRunError(`${path} --version does not print a version of ${name}. ${advice}`);
  };
  const [{ path: lnd, version }, btcd] = [await identify("lnd"), await identify("btcd")];
  const release = findClosestRelease(version);
  if (release !== undefined) return { lnd, btcd: btcd.path, version, release };
  throw new RealRunError(
    `${lnd} is lnd ${version}. A lab needs ${lndReleases[0]?.version} or newer, from ${programs.lnd.releases}.`,
  );
}
