import { literalOf } from "../../model/scripts/syntax.ts";
import type { ProgramEnd } from "../lab/played-node.ts";
import { adaptScript, innerPrograms, secondsVariable, textOf } from "./adapt-script.ts";
import {
  type Bash,
  type Command,
  type CommandContext,
  createShell,
  limitExitCode,
  ownPrograms,
  type ScriptNode,
  type SimpleCommandNode,
  type StatementNode,
} from "./just-bash.ts";
import { LabTime, ScopeEnded } from "./lab-time.ts";
import { isAboutLightning } from "./lnd-addresses.ts";
import { Machine, type ProgramRun } from "./machine.ts";
import { machineFiles } from "./machine-files.ts";
import { observeLine } from "./observe-line.ts";
import { visit } from "./outer-variables.ts";
import type { PlayOptions, PreparedScript, StartedCommand } from "./prepared-script.ts";
import { callOf } from "./program-call.ts";
import { endedWith, type ShellProgram, unknownProgram } from "./programs/program.ts";
import { programs } from "./programs/program-table.ts";
import { Repetition } from "./repetition.ts";
import type { ScriptRun } from "./script-run.ts";

/** Stands for the script itself, and for its jobs, when the shell is asked to run them. */
const ownScript = "own-script";
/** Programs that a script may call without their names in it. */
const alwaysThere: ReadonlySet<string> = new Set([
  "sh",
  "seq",
  "jq",
  ...Object.values(innerPrograms),
]);
const limitReached = /limit exceeded|maximum .* exceeded|too many/i;

/** One run of a script in a shell of its own. */
export class ShellSession {
  readonly #script: PreparedScript;
  readonly #machine: Machine;
  readonly #repetition: Repetition;
  readonly #programs: ProgramRun[] = [];
  readonly #started = new Map<StartedCommand["command"], StartedCommand>();
  readonly #jobs: StatementNode[];
  #known: ReadonlySet<string> = new Set();
  #shell: Bash | undefined;

  private constructor(script: PreparedScript, options: PlayOptions) {
    const { node, spaces = 2, unknownSucceeds = true } = options;
    const isAboutLnd = isAboutLightning(script.text);
    this.#script = script;
    this.#jobs = [...script.jobs];
    this.#repetition = new Repetition(script.text);
    this.#machine = new Machine({ node, spaces, unknownSucceeds, isAboutLnd });
  }

  static async open(script: PreparedScript, options: PlayOptions): Promise<ShellSession> {
    const session = new ShellSession(script, options);
    const own = await ownPrograms();
    session.#known = new Set([...own, ...programs.keys(), innerPrograms.job]);
    // A shell with few programs is ready sooner.
    const text = [script.text, ...script.env.values()].join(" ");
    const words = new Set(text.match(/[\w.+-]+/g));
    const isNamed = (name: string) => words.has(name) || alwaysThere.has(name);
    session.#shell = await createShell({
      env: {
        ...Object.fromEntries(script.env),
        ...(words.has("SECONDS") && { [secondsVariable]: "0" }),
      },
      files: machineFiles(options.node, text),
      commands: own.filter(isNamed),
      programs: [
        ...[...programs].flatMap(([name, program]) =>
          isNamed(name) ? [session.#command(name, program)] : [],
        ),
        { name: innerPrograms.job, execute: (args, context) => session.#runJob(args, context) },
      ],
      prepare: (parsed) => session.#prepare(parsed),
    });
    return session;
  }

  /** Marks a command that begins to run, with its place if it is in the script's text. Throws when it must not. */
  begin(started?: StartedCommand): void {
    if (this.#machine.time.isOver) throw new ScopeEnded();
    if (started === undefined) return;
    this.#started.delete(started.command);
    this.#started.set(started.command, started);
  }

  async run(): Promise<ScriptRun> {
    const { time } = this.#machine;
    const ended = await time.within(Number.POSITIVE_INFINITY, async () =>
      this.#shell?.exec(ownScript, { rawScript: true }),
    );
    const { exitCode, stdout, stderr } = ended === "ended" || !ended ? endedWith(124) : ended;
    const isStopped =
      ended === "ended" || (exitCode === limitExitCode && limitReached.test(stderr));
    const { asksLnd, readsLncli, unknown, unknownOutputs } = this.#machine;
    return {
      outcome: isStopped ? "waiting" : "ended",
      exitCode,
      stdout,
      stderr,
      durationMs: isStopped ? Number.POSITIVE_INFINITY : time.nowMs,
      programs: this.#programs,
      commands: new Set(this.#started.keys()),
      asksLnd,
      readsLncli,
      unknown,
      unknownOutputs,
      usesUnknownOutput: unknownOutputs.size > 0 || this.#script.comparesUnknown,
    };
  }

  /** The shell parses each text that it runs; what stands for the script is replaced by it. */
  #prepare(parsed: ScriptNode): ScriptNode {
    const [first] = parsed.statements[0]?.pipelines[0]?.commands ?? [];
    if (first?.type === "SimpleCommand" && textOf(first.name) === ownScript) {
      const job = this.#jobs[Number(textOf(first.args[0] ?? null))];
      const own = this.#script.script;
      this.#register(own);
      return job === undefined
        ? own
        : { type: "Script", statements: [...this.#script.functions, job] };
    }
    adaptScript(parsed, this.#jobs);
    this.#register(parsed);
    visit(parsed, (node) => observeLine(node, () => this.begin()));
    return parsed;
  }

  /** Makes unknown programs callable. A name that a variable holds may be any word of the script. */
  #register(script: ScriptNode): void {
    const names = new Set<string>();
    const others = new Set<string>();
    let isDynamic = false;
    visit(script, (node) => {
      if (!isCommand(node) || node.name === null) return;
      const [first, ...rest] = [node.name, ...node.args].map(textOf);
      if (first === "exec" && rest[0] === undefined) isDynamic = true;
      names.add(first ?? "");
      for (const text of rest) others.add(text ?? "");
    });
    for (const name of [...names, ...(isDynamic ? others : [])]) {
      if (!/^[A-Za-z_][\w.+-]*$/.test(name) || this.#known.has(name)) continue;
      this.#known = new Set([...this.#known, name]);
      this.#shell?.registerCommand(this.#command(name, unknownProgram));
    }
  }

  #command(name: string, program: ShellProgram): Command {
    return { name, execute: (args, context) => this.#call(name, program, args, context) };
  }

  async #call(
    name: string,
    program: ShellProgram,
    args: readonly string[],
    context: CommandContext,
  ): Promise<ProgramEnd> {
    const machine = this.#machine;
    const { time } = machine;
    const atMs = time.nowMs;
    const site = siteOf(name, [...this.#started.values()]);
    machine.command = site?.command;
    // What the script of a `sh -c` does with it is not known.
    const isInner = site?.command.words.some((word) => /\s/.test(literalOf(word) ?? "")) === true;
    machine.use = { isTested: true, isRead: false, ...site?.use, ...(isInner && { isRead: true }) };
    if (name !== "date") this.#foresee(site?.command ?? name, name === "sleep", context);
    const ended = time.isOver ? endedWith(1) : await program(callOf(name, args, context, machine));
    this.#passSeconds(context, time.nowMs - atMs);
    if (machine.hasReadClock) this.#repetition.readClock();
    machine.hasReadClock = false;
    const { exitCode } = ended;
    this.#programs.push({ name, args, atMs, exitCode, command: site?.command });
    return ended;
  }

  /** Skips rounds of a loop that will be like the last ones. */
  #foresee(place: unknown, isSleep: boolean, { env }: CommandContext): void {
    const machine = this.#machine;
    const forecast = this.#repetition.forecast(place, variablesOf(env), isSleep);
    machine.pace = 1;
    if (forecast === "endless") machine.time.pass(Number.POSITIVE_INFINITY);
    else if (forecast !== "open") {
      for (const [name, step] of forecast.steps) {
        env.set(name, String(Number(env.get(name)) + step * forecast.rounds));
      }
      machine.pace = forecast.rounds + 1;
    }
  }

  /** A background job has its own time: what it waits for keeps nothing else waiting. */
  async #runJob(args: readonly string[], { env, cwd, exec }: CommandContext): Promise<ProgramEnd> {
    const machine = this.#machine;
    const { time } = machine;
    machine.time = new LabTime();
    const options = { cwd, env: Object.fromEntries(variablesOf(env)) };
    const ended = await machine.time.within(Number.POSITIVE_INFINITY, async () =>
      exec?.(`${ownScript} ${args[0]}`, options),
    );
    const tookMs = ended === "ended" ? Number.POSITIVE_INFINITY : machine.time.nowMs;
    machine.jobsEndMs = Math.max(machine.jobsEndMs, time.nowMs + tookMs);
    machine.time = time;
    return ended === "ended" || !ended ? endedWith(0) : { ...ended, exitCode: 0 };
  }

  /** Keeps the script's `$SECONDS`. */
  #passSeconds({ env }: CommandContext, ms: number): void {
    const seconds = env.get(secondsVariable);
    if (seconds !== undefined) env.set(secondsVariable, String(Number(seconds) + ms / 1000));
  }
}

const isCommand = (node: object): node is SimpleCommandNode =>
  "type" in node && node.type === "SimpleCommand";

/** Which of the commands that have begun calls a program: by its name, by a variable, or through another command. */
function siteOf(name: string, started: readonly StartedCommand[]): StartedCommand | undefined {
  const word = new RegExp(`(?:^|[\\s/])${name.replace(/\W/g, "\\$&")}(?:\\s|$)`);
  const calls = ({ command: { words } }: StartedCommand) => {
    const [part] = words[0]?.parts ?? [];
    if (part?.kind === "variable") return /^[A-Za-z_]/.test(part.name);
    return words.some((one) => word.test(literalOf(one) ?? ""));
  };
  return started.findLast(calls) ?? started.at(-1);
}

function variablesOf(env: CommandContext["env"]): ReadonlyMap<string, string> {
  const variables = new Map<string, string>();
  env.forEach((value, name) => {
    if (name !== "?") variables.set(name, value);
  });
  return variables;
}
