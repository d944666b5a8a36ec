import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { runToEnd, TestProcess } from "../harness/child-process.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

/** A copy of leaderlab that was installed into an empty folder. */
export interface InstalledCopy extends Disposable {
  /** The project folder. It contains node_modules unless the installation is global. */
  readonly folder: string;
  /** The path of node_modules/leaderlab. */
  readonly packageFolder: string;
  /** Starts `leaderlab …`. */
  leaderlab(...args: readonly string[]): TestProcess;
  /** Runs a command to completion in the folder. */
  run(...command: readonly [string, ...string[]]): ReturnType<typeof runToEnd>;
  /** Like `run`, but in another working directory. */
  runIn(cwd: string, ...command: readonly [string, ...string[]]): ReturnType<typeof runToEnd>;
}

/** The arguments to `npm install`. Global installations include `-g`. */
export interface Origin {
  readonly spec: string;
  readonly flags: readonly string[];
}

/** Installs leaderlab into a new folder with npm. */
export async function install({ spec, flags }: Origin): Promise<InstalledCopy> {
  const place = temporaryFolder();
  const folder = join(place.path, "empty");
  mkdirSync(folder);
  const isGlobal = flags.includes("-g");
  const prefix = isGlobal ? join(place.path, "machine") : folder;
  const bin = isGlobal ? join(prefix, "bin") : join(folder, "node_modules", ".bin");
  const modules = isGlobal ? join(prefix, "lib", "node_modules") : join(folder, "node_modules");
  const env = {
    PATH: [dirname(process.execPath), bin, process.env["PATH"]].join(delimiter),
    TMPDIR: place.path,
    NODE_OPTIONS: "",
  };
  const copy: InstalledCopy = {
    folder,
    packageFolder: join(modules, "leaderlab"),
    run: (...command) => runToEnd(command, { cwd: folder, env }),
    runIn: (cwd, ...command) => runToEnd(command, { cwd, env }),
    leaderlab: (...args) =>
      new TestProcess([join(bin, "leaderlab"), ...args], { cwd: folder, env }),
    [Symbol.dispose]: () => place[Symbol.dispose](),
  };
  // A package.json stops npm from searching the parent folders for one.
  writeFileSync(join(folder, "package.json"), '{ "private": true, "type": "module" }\n');
  const args = ["install", `--prefix=${prefix}`, "--no-audit", "--no-fund", ...flags, spec];
  const { code, output } = await copy.run("npm", ...args);
  if (code !== 0) throw new Error(`npm ${args.join(" ")}: ${output}`);
  return copy;
}

/** Packs the workspace as `npm publish` would; returns the tarball's path. */
export function pack(folder: string): string {
  const flags = ["--ignore-scripts", "--loglevel=error", `--pack-destination=${folder}`];
  const name = execFileSync("npm", ["pack", ...flags], { cwd: root, encoding: "utf8" }).trim();
  return join(folder, name);
}

/**
 * Creates a git repository from the workspace's current files, with a `next` branch too, and
 * returns its URL for npm.
 */
export function asRepository(folder: string): string {
  const repository = join(folder, "leaderlab.git");
  const author = ["-c", "user.name=leaderlab", "-c", "user.email=leaderlab@localhost"];
  const git = (...args: readonly string[]) =>
    execFileSync("git", [`--git-dir=${repository}`, `--work-tree=${root}`, ...author, ...args], {
      cwd: root,
    });
  execFileSync("git", ["init", "--quiet", "--bare", "--initial-branch=main", repository]);
  git("add", "--all");
  git("commit", "--quiet", "--no-gpg-sign", "--message=The workspace");
  git("branch", "next");
  return `git+file://${repository}`;
}
