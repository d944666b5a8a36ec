import type { Program, ProxyEngine } from "@leaderlab/check-proxies";
import { type Clock, formatSeconds } from "@leaderlab/clock";
import { createMinimalEnv, findProgram, getInstallHint } from "@leaderlab/files/system";
import { ProcessGroup } from "@leaderlab/processes";
import { ProxyError, RejectedConfigError } from "./proxy-error.ts";

export interface ProgramOptions {
  readonly args: readonly string[];
  readonly folder: string;
  readonly env?: { readonly [name: string]: string };
  /** Called after each line of output. */
  onOutput?(): void;
}

/** Adds the sbin directories, where Debian installs servers and which are not on every user's PATH. */
const createEnv = () => createMinimalEnv(["/usr/local/sbin", "/usr/sbin", "/sbin"]);
export const isInstalled = (name: string) => findProgram(name, createEnv().PATH) !== undefined;
const maxOutputChars = 20_000;
/** A configuration check can hang, for example on a DNS lookup or on including a pipe. */
const validateTimeoutMs = 60_000;

/** A running program and the tail of its output. It is killed when this process dies, even by SIGKILL. */
export class RunningProgram {
  readonly #group: Promise<ProcessGroup>;
  readonly #exited: Promise<number | null>;
  #output = "";
  #hasExited = false;

  constructor({ name }: Program, { args, folder, env = {}, onOutput }: ProgramOptions) {
    let onEnd: (code: number | null) => void;
    const ended = new Promise<number | null>((resolve) => {
      onEnd = resolve;
    });
    this.#group = ProcessGroup.start({
      command: [name, ...args],
      cwd: folder,
      env: { ...createEnv(), ...env, HOME: folder },
      onLine: (line) => {
        this.#output = `${this.#output}${line}\n`.slice(-maxOutputChars);
        onOutput?.();
      },
      onEnd: ({ code }) => onEnd(code),
    });
    this.#exited = this.#group
      .then(
        () => ended,
        ({ message }: Error) => {
          throw new ProxyError(
            isInstalled(name) ? message : `${name} is not installed: ${getInstallHint(name)}`,
          );
        },
      )
      .finally(() => {
        this.#hasExited = true;
      });
    this.#exited.catch(() => {});
  }

  get output(): string {
    return this.#output;
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  get exited(): Promise<number | null> {
    return this.#exited;
  }

  /** Sends SIGTERM, and SIGKILL three seconds later if it is still running. */
  async stop(clock: Clock): Promise<void> {
    const group = await this.#group.catch(() => undefined);
    group?.signal("SIGTERM");
    const timer = clock.setTimer(3000, () => group?.signal("SIGKILL"));
    await this.#exited.catch(() => {});
    timer.cancel();
  }
}

interface ValidationContext {
  readonly file: string;
  readonly clock: Clock;
  readonly readValidation?: ProxyEngine["readValidation"];
}

/** Runs a proxy's own configuration check, and returns its output. Throws a ProxyError if it fails. */
export async function validate(
  program: Program,
  options: ProgramOptions,
  { file, clock, readValidation }: ValidationContext,
): Promise<string> {
  let logged: { readonly refusal: string | undefined } | undefined;
  const onOutput = () => {
    if (logged !== undefined) return;
    logged = readValidation?.(runningProgram.output);
    if (logged !== undefined) void runningProgram.stop(clock);
  };
  const runningProgram = new RunningProgram(program, { ...options, onOutput });
  let hasTimedOut = false;
  const timer = clock.setTimer(validateTimeoutMs, () => {
    hasTimedOut = true;
    void runningProgram.stop(clock);
  });
  const code = await runningProgram.exited.finally(() => timer.cancel());
  // The exit code means nothing after SIGTERM, on which many servers exit with 0.
  if (hasTimedOut) {
    throw new ProxyError(
      `${program.name} did not finish validating ${file} within ${formatSeconds(validateTimeoutMs)}; check its host names and included files`,
    );
  }
  const isAccepted = readValidation ? logged && logged.refusal === undefined : code === 0;
  if (isAccepted) return runningProgram.output;
  const reason = summarizeRefusal(logged?.refusal ?? runningProgram.output);
  const directive = /^unknown directive "(\w+)"/.exec(reason)?.[1];
  if (directive === "stream" || /^(?:dlopen\(\)|module) "/.test(reason)) {
    const module = directive ?? /(\w+)\.so\b/.exec(reason)?.[1] ?? "that it lists";
    const message = `${file} cannot be run, because the installed ${program.name} cannot load the module ${module}; install it, or pass --lint-only`;
    throw new RejectedConfigError(message);
  }
  throw new RejectedConfigError(
    `the installed ${program.name} refuses the lab's copy of ${file} (${reason}); correct that, install the version that you deploy, or pass --lint-only`,
  );
}

const infoLine = /^\{"level":"(?:debug|info|warn)"|^\[(?:NOTICE|WARNING)\]|\[warn\]|syntax is ok$/;
/** The parts of an error that belong to the log or point into the lab's copy, which the user never sees. */
const logDetails = [
  /^.*?\[(?:emerg|ALERT)\]\s*(?:\(\d+\) : |\d+#\d+: )?(?:config : )?/,
  /^Error: (?:adapting config using caddyfile: )?/,
  /(?:parsing )?\[\/[^\]]*:\d+\] ?: /g,
  /(?:,? (?:in|at) )?\S*\/leaderlab-proxy-[^\s:]*:\d+(?: - Error during parsing)?:? ?/g,
  /\/[^\s"'(]*\/leaderlab-proxy-[^\s"')]*\//g,
  / \(SSL: .*/,
  /[.\s]+$/,
];

/** Returns the first error in a proxy's output as a phrase. */
export function summarizeRefusal(output: string): string {
  const lines = output.trim().split("\n");
  const cause = lines.find((line) => !infoLine.test(line)) ?? "";
  const phrase = logDetails.reduce((text, pattern) => text.replace(pattern, ""), cause);
  return phrase.slice(0, 300) || "it gave no reason";
}
