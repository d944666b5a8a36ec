import type { HttpReply, ProgramResult } from "@leaderlab/check-held-nodes";
import { ShellSyntaxError, type SimpleCommand } from "@leaderlab/check-model";
import type { ScriptTarget } from "../machine/machine.ts";
import { RunnableScript } from "../session/runnable-script.ts";
import type { ScriptRun } from "../session/script-run.ts";
import type { CallNode, ParseResult, RunResult, ScriptSource, ShellRequest } from "./protocol.ts";

/** The most recently parsed script. Requests for one script arrive in a row, one for each state. */
let cached: { readonly key: string; readonly script: RunnableScript } | undefined;

export async function handleRequest(
  request: ShellRequest,
  callNode: CallNode,
): Promise<ParseResult | RunResult> {
  let script: RunnableScript;
  try {
    script = await parse(request.source);
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return { message: error.message, offset: error.offset };
  }
  if (request.kind === "parse") return { block: script.block, commands: script.commands };
  const node: ScriptTarget = {
    ...request.node,
    connects: (port) => callNode({ method: "connects", port }) as Promise<boolean>,
    rest: (request) => callNode({ method: "rest", request }) as Promise<HttpReply>,
    lncli: (argv, options) =>
      callNode({ method: "lncli", argv, options }) as Promise<ProgramResult>,
  };
  return serializeRun(await script.run({ ...request.options, node }), script.commands);
}

async function parse({ text, env, options }: ScriptSource): Promise<RunnableScript> {
  const key = JSON.stringify([text, [...env], options]);
  if (cached?.key !== key) cached = { key, script: await RunnableScript.read(text, env, options) };
  return cached.script;
}

function serializeRun(run: ScriptRun, commands: readonly SimpleCommand[]): RunResult {
  const indexes = new Map(commands.map((command, index) => [command, index]));
  const toIndex = (command: SimpleCommand | undefined) => command && indexes.get(command);
  const toEntries = (map: ScriptRun["unknown"]) =>
    [...map].map(([name, command]) => [name, toIndex(command)] as const);
  return {
    ...run,
    programs: run.programs.map((program) => ({ ...program, command: toIndex(program.command) })),
    commands: [...run.commands].map(toIndex),
    unknown: toEntries(run.unknown),
    unknownOutputs: toEntries(run.unknownOutputs),
  };
}
