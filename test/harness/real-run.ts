import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findDetachedDescendants, type ProcessInfo } from "@leaderlab/processes";
import type { TestProcess } from "./child-process.ts";
import { leaderlab, leaderlabBin } from "./leaderlab.ts";
import { parts } from "./required-part.ts";
import { temporaryFolder } from "./temporary-folder.ts";

/** A run of `scenario run --real` with `leaderlab lnd` as its lnd, and a HOME and TMPDIR of its own. */
export class RealRunFixture implements AsyncDisposable {
  readonly #folder = temporaryFolder();
  readonly path = this.#folder.path;
  readonly home = join(this.path, "home");
  readonly tmp = join(this.path, "tmp");
  #process: TestProcess | undefined;

  constructor() {
    for (const folder of [this.home, this.tmp]) mkdirSync(folder);
    // Postgres runs as another user when the tests run as root.
    for (const folder of [this.path, this.tmp]) chmodSync(folder, 0o711);
  }

  /** Starts the run. `body` is the scenario without its name and title. Later flags win. */
  start(body: string, ...flags: readonly string[]): TestProcess {
    const file = join(this.path, "scenario.yaml");
    writeFileSync(file, `scenario: test\ntitle: A test\n${body}`);
    const lnd = `"${process.execPath}" "${leaderlabBin}" lnd --sim.kdf-time=0s`;
    const programs = ["--lnd", lnd, "--etcd", parts.etcd.program];
    const env = { HOME: this.home, TMPDIR: this.tmp };
    const args = ["scenario", "run", file, "--real", ...programs, ...flags];
    this.#process = leaderlab(args, { env, isGroup: true });
    return this.#process;
  }

  /** Writes an executable shell script, and returns its path. */
  script(name: string, body: string): string {
    const path = join(this.path, name);
    writeFileSync(path, `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    return path;
  }

  /** The files and folders in the run's TMPDIR. */
  get leftovers(): readonly string[] {
    return readdirSync(this.tmp);
  }

  /** Returns every process that the run has started and that still exists. */
  findDescendants(): readonly ProcessInfo[] {
    return findDetachedDescendants(this.#process?.pid ?? -1);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#process?.kill("SIGKILL");
    this.#folder[Symbol.dispose]();
  }
}

/** Returns the letter for a process's state in /proc, such as T for stopped and Z for a zombie. */
export function readProcessState({ pid }: ProcessInfo): string | undefined {
  try {
    return /^State:\s+(\S)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1];
  } catch {
    return undefined;
  }
}
