import { type Block, ShellSyntaxError, type SimpleCommand } from "@leaderlab/check-model";
import type { ScriptTarget } from "../machine/machine.ts";
import type { ScriptRunOptions } from "../session/prepared-script.ts";
import type { ScriptRun } from "../session/script-run.ts";
import type { CommandIndex, NodeCall, ParseResult, RunResult, ScriptSource } from "./protocol.ts";
import { type CpuAccount, ScriptAbortedError, ShellWorker } from "./shell-worker.ts";

let sharedWorker: ShellWorker | undefined;

function getSharedWorker(): ShellWorker {
  sharedWorker ??= new ShellWorker();
  return sharedWorker;
}

/** The main thread's handle to a `RunnableScript` in the shell's worker thread. */
export class IsolatedScript {
  readonly text: string;
  readonly block: Block;
  readonly #commands: readonly SimpleCommand[];
  readonly #source: ScriptSource;
  readonly #worker: ShellWorker;
  readonly #account: CpuAccount = { usedMs: 0 };

  private constructor(
    source: ScriptSource,
    { block, commands }: Extract<ParseResult, { block: Block }>,
    worker: ShellWorker,
  ) {
    this.text = source.text;
    this.block = block;
    this.#commands = commands;
    this.#source = source;
    this.#worker = worker;
  }

  /** Parses a script. Rejects with a ShellSyntaxError, also when the parser exceeds a limit. */
  static async parse(
    text: string,
    { env = new Map(), options = [] }: Partial<Omit<ScriptSource, "text">> = {},
    worker = getSharedWorker(),
  ): Promise<IsolatedScript> {
    const source = { text, env, options };
    const result = (await worker
      .send({ kind: "parse", source }, async () => undefined, { usedMs: 0 })
      .catch((error: unknown) => {
        if (error instanceof ScriptAbortedError) return { message: error.message, offset: 0 };
        throw error;
      })) as ParseResult;
    if ("message" in result) throw new ShellSyntaxError(result.message, result.offset);
    return new IsolatedScript(source, result, worker);
  }

  /** Returns a script's syntax tree, or undefined if it has a syntax error. */
  static async parseBlock(text: string): Promise<Block | undefined> {
    try {
      return (await IsolatedScript.parse(text)).block;
    } catch (error) {
      if (error instanceof ShellSyntaxError) return undefined;
      throw error;
    }
  }

  /** Runs the script against a node. Rejects with a ScriptAbortedError when it exceeds a limit. */
  async run({ node, ...options }: ScriptRunOptions): Promise<ScriptRun> {
    const { state, ports, files } = node;
    const run = (await this.#worker.send(
      { kind: "run", source: this.#source, node: { state, ports, files }, options },
      async (call) => dispatch(call, node),
      this.#account,
    )) as RunResult;
    const toCommand = (index: CommandIndex) => this.#commands[index ?? -1];
    const toMap = (entries: RunResult["unknown"]) =>
      new Map(entries.map(([name, index]) => [name, toCommand(index)]));
    return {
      ...run,
      programs: run.programs.map((item) => ({ ...item, command: toCommand(item.command) })),
      commands: new Set(run.commands.flatMap((index) => toCommand(index) ?? [])),
      unknown: toMap(run.unknown),
      unknownOutputs: toMap(run.unknownOutputs),
    };
  }
}

function dispatch(call: NodeCall, node: ScriptTarget): unknown {
  if (call.method === "connects") return node.connects(call.port);
  return call.method === "rest" ? node.rest(call.request) : node.lncli(call.argv, call.options);
}
