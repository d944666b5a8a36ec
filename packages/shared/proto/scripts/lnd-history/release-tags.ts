import { execFileSync } from "node:child_process";

/** The files of one release of lnd. Paths are relative to the root of its repository. */
export interface ReleaseSource {
  /** Such as `0.21.8`. */
  readonly version: string;
  readonly paths: readonly string[];
  read(path: string): string;
}

/** The oldest minor version that leaderlab simulates. */
const firstMinor = 17;

/** Every release of lnd is called beta. This pattern matches no release candidate. */
const tagPattern = /^v(0\.(\d+)\.\d+)-beta$/gm;

const compareVersions = new Intl.Collator("en", { numeric: true }).compare;

/** Reads the releases in a git clone of lnd from its tags, oldest first. It checks nothing out. */
export function readReleases(clone: string): ReleaseSource[] {
  const git = (...args: string[]) =>
    execFileSync("git", ["-C", clone, ...args], { encoding: "utf8", maxBuffer: 2 ** 26 });
  // Most files are the same in many releases.
  const blobs = new Map<string, string>();
  return Array.from(git("tag").matchAll(tagPattern))
    .filter(([, , minor]) => Number(minor) >= firstMinor)
    .map(([tag, version = ""]) => {
      const entries = git("ls-tree", "-r", tag).matchAll(/^\d+ blob (\w+)\t(.+)$/gm);
      const ids = new Map(Array.from(entries, ([, id = "", path = ""]) => [path, id]));
      const read = (path: string) => {
        const id = ids.get(path);
        if (id === undefined) throw new Error(`${tag} has no file ${path}`);
        return blobs.getOrInsertComputed(id, () => git("cat-file", "blob", id));
      };
      return { version, paths: [...ids.keys()], read };
    })
    .sort((a, b) => compareVersions(a.version, b.version));
}
