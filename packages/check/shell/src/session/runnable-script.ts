import type { Block, SimpleCommand } from "@leaderlab/check-model";
import pLimit from "p-limit";
import { adaptScript, setOptions } from "../machine/adapt-script.ts";
import type { ScriptNode, SimpleCommandNode, StatementNode } from "../machine/just-bash.ts";
import { locateScript } from "../syntax/read-script.ts";
import { analyzeUses } from "./command-uses.ts";
import { findExternalVariables, visit } from "./external-variables.ts";
import { observeLine } from "./observe-line.ts";
import type { PreparedScript, ScriptRunOptions, StartedCommand } from "./prepared-script.ts";
import type { ScriptRun } from "./script-run.ts";
import { ShellSession } from "./shell-session.ts";

const defaultVariables = {
  HOME: "/root",
  HOSTNAME: "localhost",
  POD_IP: "127.0.0.1",
  USER: "root",
};

/**
 * A parsed script that can run any number of times in the calling thread. Other code uses it
 * through `IsolatedScript`.
 */
export class RunnableScript implements PreparedScript {
  readonly text: string;
  readonly block: Block;
  readonly commands: readonly SimpleCommand[];
  readonly env: ReadonlyMap<string, string>;
  readonly comparesExternalVariable: boolean;
  readonly functions: readonly StatementNode[];
  readonly jobs: readonly StatementNode[];
  readonly script: ScriptNode;
  readonly #queue = pLimit(1);
  #listener: ((started: StartedCommand | undefined) => void) | undefined;

  private constructor(
    text: string,
    { script, block, commands }: Awaited<ReturnType<typeof locateScript>>,
    containerEnv: ReadonlyMap<string, string>,
    options: readonly string[],
  ) {
    const knownVariables = new Map([...Object.entries(defaultVariables), ...containerEnv]);
    const external = findExternalVariables(script, knownVariables);
    const uses = analyzeUses(script.statements);
    const jobs: StatementNode[] = [];
    this.text = text;
    this.block = block;
    this.commands = [...commands.values()];
    this.env = new Map([...knownVariables, ...external.values]);
    this.comparesExternalVariable = external.isCompared;
    adaptScript(script, jobs);
    setOptions(script, options);
    visit([script, jobs], (node) => {
      const command = commands.get(node as SimpleCommandNode);
      const use = uses.get(node as SimpleCommandNode) ?? { isTested: true, isRead: false };
      const started = command && { command, use };
      observeLine(node, () => this.#listener?.(started));
    });
    this.script = script;
    this.jobs = jobs;
    this.functions = script.statements.filter(
      ({ pipelines: [first] }) => first?.commands[0]?.type === "FunctionDef",
    );
  }

  /**
   * Parses a script, given the known environment variables and shell options. Rejects with a
   * ShellSyntaxError.
   */
  static async read(
    text: string,
    env: ReadonlyMap<string, string> = new Map(),
    options: readonly string[] = [],
  ): Promise<RunnableScript> {
    return new RunnableScript(text, await locateScript(text), env, options);
  }

  /** Runs the script against a node. Runs are queued, since they share the syntax tree. */
  run(options: ScriptRunOptions): Promise<ScriptRun> {
    return this.#queue(() => this.#run(options));
  }

  async #run(options: ScriptRunOptions): Promise<ScriptRun> {
    const session = await ShellSession.open(this, options);
    this.#listener = (started) => session.begin(started);
    return session.run();
  }
}
