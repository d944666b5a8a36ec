import { execFile, execFileSync } from "node:child_process";
import { TestProcess } from "./child-process.ts";
import { parts } from "./required-part.ts";

/** The result of running etcdctl. */
export interface EtcdctlRun {
  readonly code: number;
  readonly stdout: string;
  /** Excludes log lines, whose format varies between versions. */
  readonly stderr: string;
}

export interface EtcdctlOptions {
  /** `host:port`, or a URL. */
  readonly endpoint: string;
  /** Kills any running commands on abort. */
  readonly signal: AbortSignal;
  /** The working directory, against which file arguments are resolved. */
  readonly cwd?: string;
}

/** The real etcdctl, pointed at one etcd. */
export class Etcdctl {
  readonly #options: EtcdctlOptions;

  constructor(options: EtcdctlOptions) {
    this.#options = options;
  }

  /** Runs a command to completion, with `input` on stdin. */
  run(args: readonly string[], input = ""): Promise<EtcdctlRun> {
    const { signal, cwd } = this.#options;
    const options = { env: this.#env(), signal, ...(cwd !== undefined && { cwd }) };
    return new Promise((resolve, reject) => {
      const child = execFile(parts.etcdctl.program, args, options, (error, stdout, stderr) => {
        const code = error === null ? 0 : error.code;
        if (typeof code !== "number") return reject(error);
        resolve({ code, stdout, stderr: stderr.replace(/^\{"level".*\n/gm, "") });
      });
      child.stdin?.on("error", () => {}); // Ignore EPIPE. The exit code reports any failure.
      child.stdin?.end(input);
    });
  }

  /** Runs a command and returns its stdout. Rejects if the command fails. */
  async say(...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.run(args);
    if (code === 0) return stdout;
    throw new Error(`etcdctl ${args.join(" ")} ended with ${code}: ${stderr}`);
  }

  /** Starts a command in the background. Pass "open" as `input` to keep stdin open. */
  start(args: readonly string[], input?: string): TestProcess {
    return new TestProcess([parts.etcdctl.program, ...args], {
      name: `etcdctl ${args.join(" ")}`,
      signal: this.#options.signal,
      env: this.#env(),
      ...(input !== undefined && { input }),
    });
  }

  #env(): Record<string, string> {
    const env = { PATH: process.env["PATH"] ?? "", ETCDCTL_ENDPOINTS: this.#options.endpoint };
    return etcdctlVersion() === "3.4" ? { ...env, ETCDCTL_API: "3" } : env;
  }
}

let version: string | undefined;

/** Returns etcdctl's major and minor version, such as `3.4`. Older versions need ETCDCTL_API=3. */
export function etcdctlVersion(): string {
  version ??= /^etcdctl version: (\d+\.\d+)/.exec(
    execFileSync(parts.etcdctl.program, ["version"], {
      encoding: "utf8",
      env: { ...process.env, ETCDCTL_API: "3" },
      stdio: ["ignore", "pipe", "ignore"],
    }),
  )?.[1];
  if (version === undefined) throw new Error(`${parts.etcdctl.program} does not print its version`);
  return version;
}
