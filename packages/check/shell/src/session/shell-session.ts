import type { ProgramResult } from "@leaderlab/check-held-nodes";
import { findGuardedCommand, literalText } from "@leaderlab/check-model";
import {
  adaptScript,
  internalPrograms,
  secondsVariable,
  wordText,
} from "../machine/adapt-script.ts";
import {
  type Bash,
  type Command,
  type CommandContext,
  createShell,
  limitExitCode,
  listBuiltInPrograms,
  type ScriptNode,
  type SimpleCommandNode,
  type StatementNode,
} from "../machine/just-bash.ts";
import { scriptMentionsLnd } from "../machine/lnd-addresses.ts";
import { Machine, type ProgramRun } from "../machine/machine.ts";
import { machineFiles } from "../machine/machine-files.ts";
import { ScopeTimeoutError, VirtualTime } from "../machine/virtual-time.ts";
import { builtInTools, hasNoJqInput, rejectsOption } from "../programs/built-in-tools.ts";
import {
  notModelled,
  programResult,
  type ShellProgram,
  unknownProgram,
} from "../programs/program.ts";
import { programs } from "../programs/program-table.ts";
import { visit } from "./external-variables.ts";
import { installClientsEverywhere, recordLookups } from "./file-lookups.ts";
import { LoopDetector } from "./loop-detector.ts";
import { observeLine } from "./observe-line.ts";
import type { PreparedScript, ScriptRunOptions, StartedCommand } from "./prepared-script.ts";
import { toProgramCall } from "./program-call.ts";
import type { ScriptRun } from "./script-run.ts";
import {
  escapeUnknown,
  filterUnknown,
  type StartupResult,
  snapshotFiles,
  startsDaemon,
} from "./startup-run.ts";

/** A placeholder command that `#prepare` replaces with the parsed script, or with one of its jobs. */
const scriptPlaceholder = "own-script";
const implicitPrograms: ReadonlySet<string> = new Set([
  "sh",
  "seq",
  "echo",
  "jq",
  ...Object.values(internalPrograms),
]);
const limitReached = /limit exceeded|maximum .* exceeded|too many/i;

export class ShellSession {
  readonly #script: PreparedScript;
  readonly #machine: Machine;
  readonly #loopDetector: LoopDetector;
  readonly #programs: ProgramRun[] = [];
  readonly #startedCommands = new Map<StartedCommand["command"], StartedCommand>();
  readonly #jobs: StatementNode[];
  #knownPrograms: ReadonlySet<string> = new Set();
  #shell: Bash | undefined;
  readonly #isStartup: boolean;
  #startup: StartupResult | undefined;

  private constructor(script: PreparedScript, options: ScriptRunOptions) {
    const { node, spaces = 2, unknownProgramsSucceed = true } = options;
    const isAboutLnd = scriptMentionsLnd(script.text);
    this.#script = script;
    this.#jobs = [...script.jobs];
    this.#loopDetector = new LoopDetector(script.text);
    this.#isStartup = options.startup !== undefined;
    this.#machine = new Machine({
      node,
      spaces,
      unknownProgramsSucceed,
      isAboutLnd,
      isStartup: this.#isStartup,
      listening: options.listening,
    });
  }

  static async open(script: PreparedScript, options: ScriptRunOptions): Promise<ShellSession> {
    const session = new ShellSession(script, options);
    const builtInPrograms = await listBuiltInPrograms();
    session.#knownPrograms = new Set([
      ...builtInPrograms,
      ...programs.keys(),
      internalPrograms.job,
    ]);
    // A shell with fewer programs starts faster.
    const files = options.startup?.files;
    const text = [script.text, ...script.env.values(), ...Object.values(files ?? {})].join(" ");
    const words = new Set(text.match(/[\w.+-]+/g));
    const isReferenced = (name: string) => words.has(name) || implicitPrograms.has(name);
    session.#shell = await createShell({
      env: {
        ...Object.fromEntries(script.env),
        ...(words.has("SECONDS") && { [secondsVariable]: "0" }),
      },
      files: files ?? machineFiles(options.node, text),
      commands: builtInPrograms.filter(isReferenced),
      programs: [
        ...[...programs].flatMap(([name, program]) =>
          isReferenced(name) ? [session.#createCommand(name, program)] : [],
        ),
        ...builtInTools.filter(isReferenced).map((name) => session.#guardBuiltIn(name, options)),
        { name: internalPrograms.job, execute: (args, context) => session.#runJob(args, context) },
      ],
      prepare: (parsed) => session.#prepare(parsed),
    });
    return session;
  }

  begin(started?: StartedCommand): void {
    if (this.#machine.time.hasExpired) throw new ScopeTimeoutError();
    if (started === undefined) return;
    this.#startedCommands.delete(started.command);
    this.#startedCommands.set(started.command, started);
  }

  async run(): Promise<ScriptRun> {
    const fs = this.#shell?.fs;
    if (fs !== undefined) installClientsEverywhere(fs);
    const lookups = fs && recordLookups(fs);
    const { time } = this.#machine;
    const result = await time.within(Number.POSITIVE_INFINITY, async () =>
      this.#shell?.exec(scriptPlaceholder, { rawScript: true }),
    );
    const { exitCode, stdout, stderr } =
      result === "timeout" || !result ? programResult(124) : result;
    const isStopped =
      result === "timeout" || (exitCode === limitExitCode && limitReached.test(stderr));
    const existingPaths = new Set(fs?.getAllPaths());
    const missedFiles = new Map([...(lookups ?? [])].filter(([path]) => !existingPaths.has(path)));
    if (this.#isStartup && this.#shell !== undefined)
      this.#startup ??= { files: await snapshotFiles(this.#shell.fs) };
    const { queriedLnd, usedLncliOutput, unknown, unknownOutputs } = this.#machine;
    return {
      outcome: isStopped ? "waiting" : "ended",
      exitCode,
      stdout,
      stderr,
      durationMs: isStopped ? Number.POSITIVE_INFINITY : time.nowMs,
      programs: this.#programs,
      commands: new Set(this.#startedCommands.keys()),
      queriedLnd,
      usedLncliOutput,
      missedPort: this.#machine.missedPort,
      missedFiles,
      unknown,
      unknownOutputs,
      usesUnknownOutput: unknownOutputs.size > 0 || this.#script.comparesExternalVariable,
      ...(this.#startup && { startup: this.#startup }),
    };
  }

  /**
   * Swaps the placeholder for the prepared script, and adapts any nested script that the shell
   * parses.
   */
  #prepare(parsed: ScriptNode): ScriptNode {
    const [first] = parsed.statements[0]?.pipelines[0]?.commands ?? [];
    if (first?.type === "SimpleCommand" && wordText(first.name) === scriptPlaceholder) {
      const job = this.#jobs[Number(wordText(first.args[0] ?? null))];
      const { script, functions } = this.#script;
      this.#registerUnknownPrograms(job ? { type: "Script", statements: [job] } : script);
      return job ? { type: "Script", statements: [...functions, job] } : script;
    }
    adaptScript(parsed, this.#jobs);
    this.#registerUnknownPrograms(parsed);
    visit(parsed, (node) => observeLine(node, () => this.begin()));
    return parsed;
  }

  /**
   * Registers the unknown programs that a script calls. If a command's name is computed, the words
   * that are passed as arguments are registered too.
   */
  #registerUnknownPrograms(script: ScriptNode): void {
    const names = new Set<string>();
    const argumentWords = new Set<string>();
    let isDynamic = false;
    visit(script, (node) => {
      if (!isCommand(node) || node.name === null) return;
      const [first, ...rest] = [node.name, ...node.args].map(wordText);
      if (first === "exec" && rest[0] === undefined) isDynamic = true;
      names.add(first ?? "");
      for (const text of rest) argumentWords.add(text ?? "");
    });
    for (const name of [...names, ...(isDynamic ? argumentWords : [])]) {
      if (!/^[A-Za-z_][\w.+-]*$/.test(name) || this.#knownPrograms.has(name)) continue;
      this.#knownPrograms = new Set([...this.#knownPrograms, name]);
      this.#shell?.registerCommand(this.#createCommand(name, unknownProgram));
    }
  }

  #createCommand(name: string, program: ShellProgram): Command {
    return { name, execute: (args, context) => this.#call(name, program, args, context) };
  }

  /** Runs one of the shell's own tools. A call with an option that it lacks counts as unknown. */
  #guardBuiltIn(name: string, { hasOldJq }: ScriptRunOptions): Command {
    const execute: Command["execute"] = async (args, context) => {
      const placeholder = this.#isStartup && (await filterUnknown(name, args, context));
      if (placeholder) return programResult(0, placeholder);
      const result = (await context.origCommand?.(escapeUnknown(name, args))) ?? programResult(127);
      if (hasOldJq && name === "jq" && (await hasNoJqInput(args, context))) return programResult(0);
      const option = rejectsOption(result);
      if (option === undefined) return result;
      return this.#call(name, (call) => notModelled(call, option), args, context);
    };
    return { name, execute };
  }

  async #call(
    name: string,
    program: ShellProgram,
    args: readonly string[],
    context: CommandContext,
  ): Promise<ProgramResult> {
    const machine = this.#machine;
    const { time } = machine;
    const atMs = time.nowMs;
    const site = findCallSite(name, [...this.#startedCommands.values()]);
    machine.command = site?.command;
    // Assume that the output of a nested `sh -c` script is read.
    const isNestedScript =
      site?.command.words.some((word) => /\s/.test(literalText(word) ?? "")) === true;
    machine.use = {
      isTested: true,
      isRead: false,
      ...site?.use,
      ...(isNestedScript && { isRead: true }),
    };
    if (this.#isStartup) await this.#stopAtLnd(name, args, context);
    const placeholder = this.#isStartup && (await filterUnknown(name, args, context));
    if (placeholder) return programResult(0, placeholder);
    if (name !== "date") this.#fastForward(site?.command ?? name, name === "sleep", context);
    const result = time.hasExpired
      ? programResult(1)
      : await program(toProgramCall(name, args, context, machine));
    this.#advanceSeconds(context, time.nowMs - atMs);
    if (machine.hasReadClock) this.#loopDetector.readClock();
    machine.hasReadClock = false;
    const { exitCode, stderr } = result;
    const error = exitCode === 0 ? undefined : /\S.{0,999}/.exec(stderr)?.[0];
    const times = { atMs, endMs: time.nowMs, dueMs: time.hasExpired ? time.dueMs : time.nowMs };
    const run = { name, args, ...times, exitCode, command: site?.command };
    this.#programs.push(error === undefined ? run : { ...run, error });
    return result;
  }

  async #stopAtLnd(name: string, args: readonly string[], context: CommandContext): Promise<void> {
    const guarded = findGuardedCommand([name, ...args]);
    if (!guarded && !(name === "lnd" && startsDaemon(args))) return;
    const env = new Map(Object.entries(context.exportedEnv ?? {}));
    this.#startup ??= {
      ...(guarded ? { guarded } : { args }),
      env,
      files: await snapshotFiles(context.fs),
    };
    this.#machine.time.pass(Number.POSITIVE_INFINITY);
  }

  #fastForward(site: unknown, isSleep: boolean, { env }: CommandContext): void {
    const machine = this.#machine;
    const prediction = this.#loopDetector.predict(site, snapshotVariables(env), isSleep);
    machine.sleepMultiplier = 1;
    if (prediction === "endless") machine.time.pass(Number.POSITIVE_INFINITY);
    else if (prediction !== "undecided") {
      for (const [name, step] of prediction.steps) {
        env.set(name, String(Number(env.get(name)) + step * prediction.rounds));
      }
      machine.sleepMultiplier = prediction.rounds + 1;
    }
  }

  /** Runs a background job on its own clock, so that its waiting does not block the script. */
  async #runJob(
    args: readonly string[],
    { env, cwd, exec }: CommandContext,
  ): Promise<ProgramResult> {
    const machine = this.#machine;
    const { time } = machine;
    machine.time = new VirtualTime();
    const options = { cwd, env: Object.fromEntries(snapshotVariables(env)) };
    const result = await machine.time.within(Number.POSITIVE_INFINITY, async () =>
      exec?.(`${scriptPlaceholder} ${args[0]}`, options),
    );
    const tookMs = result === "timeout" ? Number.POSITIVE_INFINITY : machine.time.nowMs;
    machine.jobsEndMs = Math.max(machine.jobsEndMs, time.nowMs + tookMs);
    machine.time = time;
    return result === "timeout" || !result ? programResult(0) : { ...result, exitCode: 0 };
  }

  #advanceSeconds({ env }: CommandContext, ms: number): void {
    const seconds = env.get(secondsVariable);
    if (seconds !== undefined) env.set(secondsVariable, String(Number(seconds) + ms / 1000));
  }
}

const isCommand = (node: object): node is SimpleCommandNode =>
  "type" in node && node.type === "SimpleCommand";

/** Finds the started command that calls a program: by name, through a variable or through a wrapper. */
function findCallSite(
  name: string,
  started: readonly StartedCommand[],
): StartedCommand | undefined {
  const word = new RegExp(`(?:^|[\\s/])${RegExp.escape(name)}(?:\\s|$)`);
  const callsProgram = ({ command: { words } }: StartedCommand) => {
    const [part] = words[0]?.parts ?? [];
    if (part?.kind === "variable") return /^[A-Za-z_]/.test(part.name);
    return words.some((item) => word.test(literalText(item) ?? ""));
  };
  return started.findLast(callsProgram) ?? started.at(-1);
}

function snapshotVariables(env: CommandContext["env"]): ReadonlyMap<string, string> {
  const variables = new Map<string, string>();
  env.forEach((value, name) => {
    if (name !== "?") variables.set(name, value);
  });
  return variables;
}
