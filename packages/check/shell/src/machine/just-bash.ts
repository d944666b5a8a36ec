import type {
  Bash,
  BashOptions,
  Command,
  CommandName,
  ScriptNode,
  SimpleCommandNode,
  WordNode,
} from "just-bash";
import { maskParserBugs, unmask } from "./parser-bugs.ts";

export type {
  Bash,
  Command,
  CommandNode,
  PipelineNode,
  ResolvedCommandContext as CommandContext,
  ScriptNode,
  SimpleCommandNode,
  StatementNode,
  WordNode,
} from "just-bash";
/** `NAME=word` in the shell's syntax tree. */
export type AssignmentNode = SimpleCommandNode["assignments"][number];
/** `2>&1` in the shell's syntax tree. */
export type RedirectionNode = SimpleCommandNode["redirections"][number];
export type WordPartNode = WordNode["parts"][number];

/** A syntax error. `line` and `column` count from 1. */
export interface ParseFailure {
  readonly message: string;
  readonly line: number;
  readonly column: number;
}

type Library = typeof import("just-bash/browser");

let library: Promise<Library> | undefined;

/** Loads just-bash's browser bundle, which has no access to this machine's files or network. */
function load(): Promise<Library> {
  library ??= import("just-bash/browser");
  return library;
}

/** Returns the names of the programs that the shell provides, apart from its builtins. */
export async function listBuiltInPrograms(): Promise<readonly CommandName[]> {
  const { getCommandNames } = await load();
  return getCommandNames() as CommandName[];
}

/** Limits for one run. When a script exceeds one, the shell exits with `limitExitCode`. */
const executionLimits = {
  maxCommandCount: 60_000,
  maxLoopIterations: 12_000,
  maxCallDepth: 60,
  maxOutputSize: 4_000_000,
  maxStringLength: 2_000_000,
  maxFileSystemBytes: 16_000_000,
  // Time is virtual here. `ShellWorker` limits CPU time instead.
  maxExecutionTimeMs: Number.POSITIVE_INFINITY,
} as const;

/** The exit code of a script that exceeded a limit. */
export const limitExitCode = 126;

/** Transforms a script after it is parsed and before it runs. */
export type PrepareScript = (script: ScriptNode) => ScriptNode;

export interface ShellOptions extends Pick<BashOptions, "env"> {
  readonly files?: Readonly<Record<string, Uint8Array | string>>;
  readonly commands: readonly CommandName[];
  readonly programs: readonly Command[];
  readonly prepare: PrepareScript;
}

/** Creates a shell with its own file system and programs. Nothing in it can reach this machine. */
export async function createShell({
  commands,
  programs,
  prepare,
  files = {},
  ...rest
}: ShellOptions): Promise<Bash> {
  const { Bash } = await load();
  const shell = new Bash({
    ...rest,
    cwd: "/",
    commands: [...commands],
    customCommands: [...programs],
    defenseInDepth: false,
    executionLimits,
  });
  // The paths are guessed from a script, so they can collide. The shell's own files win, then directories.
  for (const [path, content] of Object.entries(files).sort(([a], [b]) => b.length - a.length)) {
    if (!(await shell.fs.exists(path)))
      await shell.fs.writeFile(path, content).catch(skipCollision);
  }
  shell.registerTransformPlugin({
    name: "prepare",
    transform: ({ ast, metadata }) => ({ ast: prepare(ast), metadata }),
  });
  return shell;
}

function skipCollision(error: Error): void {
  if (!/^E(NOT|IS)DIR:/.test(error.message)) throw error;
}

/** Parses a script without running it. Returns the syntax error if there is one. */
export async function parseScript(text: string): Promise<ScriptNode | ParseFailure> {
  const parsed = await parseVerbatim(text);
  if (!("message" in parsed)) return parsed;
  const masked = await parseVerbatim(maskParserBugs(text));
  return "message" in masked ? parsed : unmask(masked, text);
}

async function parseVerbatim(text: string): Promise<ScriptNode | ParseFailure> {
  let script: ScriptNode = { type: "Script", statements: [] };
  if (text.trim() === "") return script;
  const shell = await createShell({
    commands: [],
    programs: [],
    prepare: (parsedScript) => {
      script = parsedScript;
      return { ...parsedScript, statements: [] };
    },
  });
  const { exitCode, stderr } = await shell.exec(text, { rawScript: true });
  return exitCode === 0 ? script : parseErrorOutput(stderr);
}

/** Captures the position and message in `bash: syntax error: Parse error at 3:7: Expected fi`. */
const parseErrorPattern = /^bash: (?:syntax error: )?(?:Parse error at |line )?([\d:]*):? ?(.*)/;

function parseErrorOutput(stderr: string): ParseFailure {
  const [, position = "", message = "it cannot be parsed"] = parseErrorPattern.exec(stderr) ?? [];
  const [line = 1, column = 1] = position.split(":").map(Number);
  return { message, line: line || 1, column: column || 1 };
}
