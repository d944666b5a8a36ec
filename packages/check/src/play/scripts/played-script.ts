import type { HeldState } from "../../model/check-report.ts";
import { shellOf } from "../../model/deployment/read-probe.ts";
import { readShellArguments } from "../../model/scripts/shell-arguments.ts";
import {
  type Block,
  literalOf,
  type Range,
  type ShellCommand,
  ShellSyntaxError,
  type SimpleCommand,
} from "../../model/scripts/syntax.ts";
import type { PlayedNodes } from "../lab/played-node.ts";
import { AskedNode, type Exchange } from "./asked-node.ts";
import { isAboutLightning } from "./lnd-addresses.ts";
import { lndClients } from "./programs/lnd-clients.ts";
import { inlineScript } from "./programs/wrappers.ts";
import type { ScriptRun } from "./script-run.ts";
import { hasPassed, type Judgement, judgeWatcher } from "./script-verdict.ts";
import { commandsIn } from "./syntax/commands-in.ts";
import { IsolatedScript } from "./worker/isolated-script.ts";
import { ScriptAbortedError } from "./worker/shell-worker.ts";

/** How a command is played. */
export interface PlayedScriptOptions {
  readonly nodes: PlayedNodes;
  /** The script, when a shell runs one; default: the command itself. */
  readonly text?: string | undefined;
  /** Whether it waits for lnd, and then continues. */
  readonly isWaiter: boolean;
  /** The variables of its environment that are known. */
  readonly env?: ReadonlyMap<string, string> | undefined;
}

interface ReadOptions extends PlayedScriptOptions {
  /** Those that the shell's flags set. */
  readonly shellOptions: readonly string[];
}

interface Played {
  readonly run: ScriptRun;
  readonly judgement: Judgement;
}

/** Programs and patterns for which spaces count. */
const readsSpaces = /[":]\s*[ .\\[*]|\b(?:awk|cut|sed|tr|read|case|test|wc|sort|\w+sum)\b|\[ |\[\[/;
const noText = { items: [], range: [0, 0] } as const;
const maxInner = 50;
const maxKept = 500;
const kept = new WeakMap<PlayedNodes, Map<string, Promise<PlayedScript>>>();

/** A command with what happened at nodes in different states. */
export class PlayedScript {
  readonly text: string;
  readonly syntaxError: ShellSyntaxError | undefined;
  /** The scripts of `sh -c` in it, by their texts. */
  readonly inner: ReadonlyMap<string, Block>;
  #script: IsolatedScript | undefined;
  readonly #options: ReadOptions;
  readonly #played = new Map<string, Promise<Played>>();
  /** What is known after all states have been played. */
  readonly #results = new Map<string, Played>();
  /** What was asked in each run, and what came of it: a node that answers the same has the same result. */
  readonly #asked: { readonly exchanges: readonly Exchange[]; readonly played: Played }[] = [];
  #isWatcher = false;
  #abortReason: string | undefined;

  private constructor(
    text: string,
    script: IsolatedScript | ShellSyntaxError,
    inner: ReadonlyMap<string, Block>,
    options: ReadOptions,
  ) {
    this.text = text;
    this.inner = inner;
    this.#options = options;
    if (script instanceof ShellSyntaxError) this.syntaxError = script;
    else this.#script = script;
  }

  /** Reads a command. The same one in several probes is played once. */
  static read(command: readonly string[], options: PlayedScriptOptions): Promise<PlayedScript> {
    const { nodes, text = command.map(quoted).join(" "), isWaiter, env = new Map() } = options;
    const known = kept.get(nodes) ?? new Map<string, Promise<PlayedScript>>();
    const shellOptions = options.text === undefined ? [] : shellOptionsOf(command);
    const key = JSON.stringify([text, isWaiter, [...env], shellOptions]);
    const found = known.get(key) ?? PlayedScript.#parse(text, { ...options, shellOptions });
    if (known.size >= maxKept) known.clear();
    kept.set(nodes, known.set(key, found));
    return found;
  }

  static async #parse(text: string, options: ReadOptions): Promise<PlayedScript> {
    const read = (script: string) => parseWith(script, options);
    const script = await read(text)
      .then((whole) => {
        const end = whole.block.items.at(-1);
        return end !== undefined && isIdle(end) ? read(without(end.range, text)) : whole;
      })
      .catch((error: unknown) => {
        if (error instanceof ShellSyntaxError) return error;
        throw error;
      });
    const inner = new Map<string, Block>();
    if (!(script instanceof ShellSyntaxError)) await readInner(script.block, inner);
    return new PlayedScript(text, script, inner, options);
  }

  get block(): Block {
    return this.#script?.block ?? noText;
  }

  /** Plays it at nodes in these states, where that has not been done. */
  async playIn(states: readonly HeldState[]): Promise<void> {
    try {
      await this.#playIn(states);
    } catch (error) {
      if (!(error instanceof ScriptAbortedError || error instanceof ShellSyntaxError)) throw error;
      this.#abortReason = error.message;
    }
    if (this.#abortReason !== undefined) this.#results.clear();
  }

  /** Why the virtual shell gave up on the script, if it did. All of its results are unknown then. */
  get abortReason(): string | undefined {
    return this.#abortReason;
  }

  async #playIn(states: readonly HeldState[]): Promise<void> {
    if (this.#script === undefined || this.#abortReason !== undefined) return;
    for (const state of states) {
      const { run } = await this.at(state);
      // Only where something looks at more than words can the spaces that lncli prints change the result.
      if (run.readsLncli && readsSpaces.test(this.text)) await this.at(state, 1);
    }
    const wait = this.#otherWait();
    if (wait === undefined) return this.#markUncertain();
    const rest = without(wait, this.#script.text);
    this.#script = await parseWith(rest, this.#options);
    for (const known of [this.#played, this.#results]) known.clear();
    this.#asked.length = 0;
    return this.#playIn(states);
  }

  /** A loop that waits for another program, which would never let the script come to its lnd. */
  #otherWait(): Range | undefined {
    const { runs } = this;
    if (!isAboutLightning(this.text)) return undefined;
    if (runs.some(({ outcome, asksLnd }) => outcome !== "waiting" || asksLnd)) return undefined;
    const [at = 0] = [...(runs[0]?.commands ?? [])].at(-1)?.range ?? [];
    const around = ({ kind, range }: ShellCommand) =>
      kind === "loop" && range[0] <= at && at < range[1];
    return [...commandsIn(this.block)].findLast(around)?.range;
  }

  /** What happens at a node in a state. */
  async at(state: HeldState, spaces: 1 | 2 = 2): Promise<Played> {
    const key = `${state} ${spaces}`;
    const playing = this.#played.get(key) ?? this.#play(state, spaces);
    this.#played.set(key, playing);
    const played = await playing;
    if (!this.#results.has(key)) this.#results.set(key, played);
    return played;
  }

  /** The result for a state; a run that takes longer than the limit has failed. */
  judgement(state: HeldState, spaces: 1 | 2 = 2, limitMs?: number): Judgement {
    const found = this.#results.get(`${state} ${spaces}`) ?? this.#results.get(`${state} 2`);
    if (found === undefined) return "unknown";
    return limitMs !== undefined && found.run.durationMs >= limitMs ? "no" : found.judgement;
  }

  /** The run at a node in a state; undefined where it was not played, or would be the same with other spaces. */
  runIn(state: HeldState, spaces: 1 | 2 = 2): ScriptRun | undefined {
    return this.#results.get(`${state} ${spaces}`)?.run;
  }

  get runs(): readonly ScriptRun[] {
    return [...this.#results.values()].map(({ run }) => run);
  }

  /** Whether it asked lnd anything in any state. */
  get asksLnd(): boolean {
    return this.runs.some((run) => run.asksLnd);
  }

  /** Whether it never ends, and acts on what lnd answers. */
  get isWatcher(): boolean {
    return this.#isWatcher;
  }

  /** Programs whose result is not known and decides, with where they are called. */
  get unknown(): ReadonlyMap<string, SimpleCommand | undefined> {
    const runs = [...this.#results.values()].filter(({ judgement }) => judgement === "unknown");
    return new Map([
      ...runs.flatMap(({ run }) => [...run.unknown]),
      ...runs.flatMap(({ run }) => [...run.unknownOutputs]),
    ]);
  }

  async #play(state: HeldState, spaces: 1 | 2): Promise<Played> {
    const script = this.#script;
    if (script === undefined) throw new Error("a script with a syntax error cannot be played");
    const { nodes, isWaiter } = this.#options;
    const similar = await AskedNode.in(state, nodes, spaces);
    for (const before of this.#asked) {
      if (await similar.answersLike(before.exchanges)) return before.played;
    }
    const node = await AskedNode.in(state, nodes, spaces);
    const run = await script.play({ node, spaces });
    const passes = hasPassed(script.block, run, isWaiter);
    const played: Played = { run, judgement: passes ? "yes" : "no" };
    if (!node.isChanged) this.#asked.push({ exchanges: node.exchanges, played });
    if (run.unknown.size === 0 || isLastUnknown(run, isWaiter)) return played;
    const other = await script.play({
      node: await AskedNode.in(state, nodes, spaces),
      spaces,
      unknownSucceeds: false,
    });
    if (hasPassed(script.block, other, isWaiter) === passes) return played;
    if (isWaiter && isAboutOthers(run, other)) return played;
    const open: Played = { run, judgement: "unknown" };
    if (!node.isChanged)
      this.#asked[this.#asked.length - 1] = { exchanges: node.exchanges, played: open };
    return open;
  }

  /**
   * Where a script has used the output of something unknown, its result only counts if it changes with lnd's state:
   * otherwise that output may be what decides.
   */
  #markUncertain(): void {
    const doubtful = [...this.#results].filter(([, { run }]) => run.usesUnknownOutput);
    // A result that is unknown on a node that does not serve shows no such change.
    const known = doubtful.filter(
      ([key, { judgement }]) => judgement !== "unknown" || key.startsWith("SERVER_ACTIVE"),
    );
    if (new Set(known.map(([, { judgement }]) => judgement)).size === 1) {
      for (const [key, played] of doubtful) {
        this.#results.set(key, { ...played, judgement: "unknown" });
      }
    }
    const runs = new Map([...this.#results].map(([key, { run }]) => [key, run]));
    if ([...runs.values()].some(({ outcome }) => outcome !== "waiting")) return;
    this.#isWatcher = true;
    const watched = judgeWatcher(runs, "SERVER_ACTIVE 2", "nothing-listening 2");
    for (const [key, run] of runs) {
      this.#results.set(key, { run, judgement: watched?.get(key) ?? "unknown" });
    }
  }
}

function parseWith(text: string, { env, shellOptions }: ReadOptions): Promise<IsolatedScript> {
  return IsolatedScript.parse(text, { env: env ?? new Map(), options: shellOptions });
}

/** The options that a command gives to the shell that runs its script: `sh -ec`. */
function shellOptionsOf(command: readonly string[]): readonly string[] {
  const words = command.slice(0, shellOf(command)?.index ?? 0);
  return readShellArguments(words.slice(words.findIndex((word) => word.startsWith("-")))).options;
}

/** A script in which nothing happens in a place; other offsets stay. */
const without = ([start, end]: Range, text: string) =>
  `${text.slice(0, start)}${":".padEnd(end - start)}${text.slice(end)}`;

/** Whether a loop only keeps a container running: what a script is for has been done then. */
function isIdle(command: ShellCommand): boolean {
  if (command.kind !== "loop") return false;
  return [...commandsIn(command.condition, command.body)].every((one) => {
    if (one.kind !== "simple" || one.redirects.length > 0) return false;
    const [program = "", ...others] = one.words.map(literalOf);
    return /^(?:sleep|wait|true|:|\[|echo)$/.test(program) && !others.includes(undefined);
  });
}

/** Programs that query servers, besides lnd's clients. */
const asksServer =
  /^(?:telnet|wait-.*|dockerize|pg_isready|redis-cli|mysqladmin|(?:bitcoin|lightning|elements)-cli)$/;

/** Whether a script that fails with unknown programs only misses something else than lnd, which will be there soon. */
function isAboutOthers(run: ScriptRun, failing: ScriptRun): boolean {
  if (run.asksLnd && !failing.asksLnd) return true;
  return (
    failing.outcome === "waiting" &&
    [...failing.unknown.keys()].every(
      (name) => lndClients.get(name)?.hangs || asksServer.test(name),
    )
  );
}

/** Whether the only unknown program is what a waiter starts in the end: it has continued then, however that ends. */
function isLastUnknown({ unknown, commands }: ScriptRun, isWaiter: boolean): boolean {
  const [command, ...others] = unknown.values();
  return (
    isWaiter && others.length === 0 && command !== undefined && command === [...commands].at(-1)
  );
}

/** Reads the scripts that a script calls a shell with. */
async function readInner(block: Block, found: Map<string, Block>): Promise<void> {
  for (const command of commandsIn(block)) {
    if (command.kind !== "simple") continue;
    const words = command.words.map(literalOf);
    const shell = words.findIndex((word) => /^(?:.*\/)?(?:ba|da|a)?sh$/.test(word ?? ""));
    const script = shell < 0 ? undefined : inlineScript(words.slice(shell + 1))?.script;
    if (script === undefined || found.has(script) || found.size >= maxInner) continue;
    try {
      const { block: inner } = await IsolatedScript.parse(script);
      found.set(script, inner);
      await readInner(inner, found);
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
    }
  }
}

const quoted = (word: string) =>
  /^[\w./:=@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
