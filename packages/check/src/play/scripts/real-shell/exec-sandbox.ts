import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { delimiter, join } from "node:path";
import { createRunFolder } from "@leaderlab/cluster/run-folder";
import type { HeldNode, HeldPorts } from "../../lab/held-node.ts";
import type { RunSettings } from "../../run/run-settings.ts";
import { type LncliServer, startLncliServer } from "./lncli-server.ts";
import { bashShim, type LncliServerAddress, nodeShim } from "./lncli-shim.ts";
import { findProgram } from "./tools.ts";

/** The environment of a command's run. */
export interface SandboxedRun {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** Whether a loop was ended because it had slept often enough to show that it keeps waiting. */
  waitsOn(): boolean;
  /** Removes its files; no lncli is answered after that. */
  leave(): void;
}

/** The node for a run, and the build of lncli. */
export interface SandboxedRunOptions {
  readonly node: HeldNode;
  readonly ports: HeldPorts;
  readonly spaces: 1 | 2;
  /** Whether text tools are busybox's, as where its shell is. */
  readonly isBusybox: boolean;
  /** Whether `sleep` is cut short, and ends the whole command when it is called for the third time. */
  readonly isLoop: boolean;
}

/** Text tools that differ between GNU's and busybox's. */
const applets =
  "awk basename cat cut date dirname echo egrep expr false fgrep grep head printf sed seq sleep sort tail tee test timeout tr true uniq wc xargs".split(
    " ",
  );
/** The standard places of programs, when the environment has no PATH. */
const usualPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** The PATH of this process, for programs of the machine. */
export const machinePath = process.env["PATH"] ?? usualPath;

/**
 * A folder in which commands run, each in its own subfolder: its PATH begins with the replacements of lncli and of
 * tools that look at processes, its home has lnd's folder, and its environment has nothing of this process. Processes
 * that it leaves behind are found by a mark in their environment and killed at the end (on Linux).
 */
export class ExecSandbox implements AsyncDisposable {
  readonly #folder = createRunFolder("run");
  readonly #mark: string;
  readonly #server: LncliServer | undefined;
  readonly #bash = findProgram("bash", machinePath);
  #places = 0;

  private constructor(mark: string, server: LncliServer | undefined) {
    this.#mark = mark;
    this.#server = server;
  }

  static async open({ lncli, random }: RunSettings): Promise<ExecSandbox> {
    const mark = Buffer.from(random.nextBytes(16)).toString("hex");
    return new ExecSandbox(mark, lncli && (await startLncliServer(lncli, random)));
  }

  /** Creates the folder of one run. Throws a ProbeProblem when the command calls lncli and no node is given. */
  enter({ node, ports, spaces, isBusybox, isLoop }: SandboxedRunOptions): SandboxedRun {
    this.#places += 1;
    const folder = join(this.#folder, String(this.#places));
    const [bin, home, temporary] = ["bin", "home", "tmp"].map((name) => join(folder, name));
    if (bin === undefined || home === undefined || temporary === undefined) throw new Error();
    for (const path of [bin, home, temporary]) mkdirSync(path, { recursive: true, mode: 0o700 });
    symlinkSync(node.lndDir, join(home, ".lnd"));
    const caller = this.#server?.admit({ node, ports, spaces });
    if (caller !== undefined) writeProgram(join(bin, "lncli"), this.#lncliShim(caller));
    const slept = join(folder, "slept");
    if (isLoop) writeProgram(join(bin, "sleep"), sleepShim(slept));
    const own = [bin, this.#processTools(node.state !== "nothing-listening")];
    const path = isBusybox ? [...own, this.#applets(), machinePath] : [...own, machinePath];
    return {
      cwd: temporary,
      env: {
        PATH: path.join(delimiter),
        HOME: home,
        TMPDIR: temporary,
        LND_DIR: node.lndDir,
        LNDDIR: node.lndDir,
        HOSTNAME: "localhost",
        POD_IP: "127.0.0.1",
        LANG: "C.UTF-8",
        LEADERLAB_RUN: this.#mark,
      },
      waitsOn: () => existsSync(`${slept}-enough`),
      leave: () => {
        caller?.leave();
        rmSync(folder, { recursive: true, force: true });
      },
    };
  }

  get hasLncli(): boolean {
    return this.#server !== undefined;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    killMarked(this.#mark);
    await this.#server?.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #lncliShim(caller: LncliServerAddress): string {
    return this.#bash === undefined
      ? nodeShim(process.execPath, caller)
      : bashShim(this.#bash, caller);
  }

  readonly #toolFolders = new Map<boolean, string>();

  /** The folder with the tools that look at processes, for every run at a node that has one, or has none. */
  #processTools(hasLnd: boolean): string {
    const known = this.#toolFolders.get(hasLnd);
    if (known !== undefined) return known;
    const folder = join(this.#folder, hasLnd ? "with-lnd" : "without-lnd");
    mkdirSync(folder, { mode: 0o700 });
    for (const name of ["pidof", "pgrep"]) {
      writeProgram(join(folder, name), processShim(name, hasLnd));
    }
    writeProgram(join(folder, "hostname"), "#!/bin/sh\necho localhost\n");
    this.#toolFolders.set(hasLnd, folder);
    return folder;
  }

  #appletFolder: string | undefined;

  #applets(): string {
    if (this.#appletFolder !== undefined) return this.#appletFolder;
    const folder = join(this.#folder, "applets");
    mkdirSync(folder, { mode: 0o700 });
    const busybox = findProgram("busybox", machinePath);
    if (busybox !== undefined) for (const name of applets) symlinkSync(busybox, join(folder, name));
    this.#appletFolder = folder;
    return folder;
  }
}

function writeProgram(path: string, text: string): void {
  writeFileSync(path, text, { mode: 0o700 });
  chmodSync(path, 0o700);
}

/**
 * Sleeps are short for a loop, and it counts as waiting when it has slept three times: then its whole process group is
 * ended.
 */
function sleepShim(path: string): string {
  const real = findProgram("sleep", machinePath) ?? "sleep";
  return `#!/bin/sh
if [ -e '${path}-2' ]; then : > '${path}-enough'; kill -9 0; fi
[ -e '${path}-1' ] && : > '${path}-2'
: > '${path}-1'
exec '${real}' 0.05
`;
}

/** Finds lnd's process where a real one would run; for other processes the machine's own tool is run. */
function processShim(name: string, hasLnd: boolean): string {
  const answer = hasLnd ? "echo 1; exit 0" : "exit 1";
  const real = findProgram(name, machinePath);
  return `#!/bin/sh\nfor last; do :; done\n[ "$last" = lnd ] && { ${answer}; }\n${
    real === undefined ? "exit 1" : `exec '${real}' "$@"`
  }\n`;
}

/** Kills all processes with this mark in their environment. Finds none on systems without /proc. */
function killMarked(mark: string): void {
  for (const pid of processIds()) {
    try {
      const environment = readFileSync(`/proc/${pid}/environ`, "latin1");
      if (environment.includes(`LEADERLAB_RUN=${mark}`)) process.kill(pid, "SIGKILL");
    } catch {
      // It has ended, or is another user's.
    }
  }
}

function processIds(): readonly number[] {
  try {
    return readdirSync("/proc")
      .filter((name) => /^\d+$/.test(name))
      .map(Number);
  } catch {
    return [];
  }
}
