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
import type { HeldNode, HeldPorts } from "@leaderlab/check-held-nodes";
import { findProgram } from "@leaderlab/files/system";
import { toNodeVariables } from "@leaderlab/lnd-node/real-files";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { singleQuote } from "@leaderlab/text";
import type { RunSettings } from "../common/run-settings.ts";
import { type LncliServer, startLncliServer } from "./lncli-server.ts";
import { bashShim, type LncliServerAddress, nodeShim } from "./lncli-shim.ts";

/** The working directory and environment of one run. */
export interface SandboxedRun {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** Returns whether a loop was killed after sleeping often enough to show that it keeps waiting. */
  wasStillWaiting(): boolean;
  cleanUp(): void;
}

export interface SandboxedRunOptions {
  readonly node: HeldNode;
  readonly ports: HeldPorts;
  /** Number of spaces after a colon in lncli's JSON output. */
  readonly spaces: 1 | 2;
  /** Whether to use busybox's text tools, as in an image whose shell is busybox. */
  readonly isBusybox: boolean;
  /** Whether to shorten `sleep`, and kill the command on its third call. */
  readonly isLoop: boolean;
}

const applets =
  "awk basename cat cut date dirname echo egrep expr false fgrep grep head printf sed seq sleep sort tail tee test timeout tr true uniq wc xargs".split(
    " ",
  );
const defaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** The PATH on which this machine's programs are looked up. */
export const machinePath = process.env["PATH"] ?? defaultPath;

/**
 * A temporary directory in which commands run, each in its own subdirectory. The PATH starts with
 * shims for lncli and the process tools, HOME contains lnd's directory, and no variables are
 * inherited. On Linux, leftover processes are found by a marker in their environment and killed.
 * This is not a security boundary.
 */
export class ExecSandbox implements AsyncDisposable {
  readonly #folder = createRunFolder("run");
  readonly #marker: string;
  readonly #server: LncliServer | undefined;
  readonly #bash = findProgram("bash", machinePath);
  readonly #toolFolders = new Map<boolean, string>();
  #appletFolder: string | undefined;
  #runCount = 0;

  private constructor(marker: string, server: LncliServer | undefined) {
    this.#marker = marker;
    this.#server = server;
  }

  static async open({ lncli, random }: RunSettings): Promise<ExecSandbox> {
    const marker = Buffer.from(random.nextBytes(16)).toString("hex");
    return new ExecSandbox(marker, lncli && (await startLncliServer(lncli, random)));
  }

  enter({ node, ports, spaces, isBusybox, isLoop }: SandboxedRunOptions): SandboxedRun {
    this.#runCount += 1;
    const folder = join(this.#folder, String(this.#runCount));
    const bin = join(folder, "bin");
    const home = join(folder, "home");
    const tempDir = join(folder, "tmp");
    for (const path of [bin, home, tempDir]) mkdirSync(path, { recursive: true, mode: 0o700 });
    symlinkSync(node.lndDir, join(home, ".lnd"));
    const caller = this.#server?.register({ node, ports, spaces });
    if (caller !== undefined) writeProgram(join(bin, "lncli"), this.#lncliShim(caller));
    const sleepMarker = join(folder, "slept");
    if (isLoop) writeProgram(join(bin, "sleep"), sleepShim(sleepMarker));
    const shimDirs = [bin, this.#getProcessToolsDir(node.state !== "nothing-listening")];
    const path = isBusybox
      ? [...shimDirs, this.#getAppletsDir(), machinePath]
      : [...shimDirs, machinePath];
    return {
      cwd: tempDir,
      env: {
        PATH: path.join(delimiter),
        HOME: home,
        TMPDIR: tempDir,
        ...toNodeVariables({
          grpcHost: `127.0.0.1:${ports.rpc}`,
          restUrl: `https://127.0.0.1:${ports.rest}`,
          certPath: node.certificatePath,
          macaroonPath: node.macaroonPath,
          network: "regtest",
        }),
        LND_DIR: node.lndDir,
        LNDDIR: node.lndDir,
        HOSTNAME: "localhost",
        POD_IP: "127.0.0.1",
        LANG: "C.UTF-8",
        LEADERLAB_RUN: this.#marker,
      },
      wasStillWaiting: () => existsSync(`${sleepMarker}-enough`),
      cleanUp: () => {
        caller?.unregister();
        rmSync(folder, { recursive: true, force: true });
      },
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    killMarked(this.#marker);
    await this.#server?.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #lncliShim(caller: LncliServerAddress): string {
    return this.#bash === undefined
      ? nodeShim(process.execPath, caller)
      : bashShim(this.#bash, caller);
  }

  #getProcessToolsDir(hasLnd: boolean): string {
    const cachedFolder = this.#toolFolders.get(hasLnd);
    if (cachedFolder !== undefined) return cachedFolder;
    const folder = join(this.#folder, hasLnd ? "with-lnd" : "without-lnd");
    mkdirSync(folder, { mode: 0o700 });
    for (const name of ["pidof", "pgrep"]) {
      writeProgram(join(folder, name), processShim(name, hasLnd));
    }
    writeProgram(join(folder, "hostname"), "#!/bin/sh\necho localhost\n");
    this.#toolFolders.set(hasLnd, folder);
    return folder;
  }

  #getAppletsDir(): string {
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

/** Returns a `sleep` shim that takes 50 ms. Its third call marks the loop as waiting, and kills it. */
function sleepShim(path: string): string {
  const realProgram = findProgram("sleep", machinePath) ?? "sleep";
  const marker = (suffix: string) => singleQuote(`${path}-${suffix}`);
  return `#!/bin/sh
if [ -e ${marker("2")} ]; then : > ${marker("enough")}; kill -9 0; fi
[ -e ${marker("1")} ] && : > ${marker("2")}
: > ${marker("1")}
exec ${singleQuote(realProgram)} 0.05
`;
}

/** Returns a shim that reports lnd's process, and defers to the real tool for any other. */
function processShim(name: string, hasLnd: boolean): string {
  const lndResult = hasLnd ? "echo 1; exit 0" : "exit 1";
  const realProgram = findProgram(name, machinePath);
  const fallback = realProgram === undefined ? "exit 1" : `exec ${singleQuote(realProgram)} "$@"`;
  return `#!/bin/sh\nfor last; do :; done\n[ "$last" = lnd ] && { ${lndResult}; }\n${fallback}\n`;
}

function killMarked(marker: string): void {
  for (const pid of processIds()) {
    try {
      const environment = readFileSync(`/proc/${pid}/environ`, "latin1");
      if (environment.includes(`LEADERLAB_RUN=${marker}`)) process.kill(pid, "SIGKILL");
    } catch {
      // The process has exited, or belongs to another user.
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
