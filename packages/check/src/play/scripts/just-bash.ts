import type {
  Bash,
  BashOptions,
  Command,
  CommandName,
  ScriptNode,
  SimpleCommandNode,
  WordNode,
} from "just-bash";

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
/** A part of a word in the shell's syntax tree. */
export type WordPartNode = WordNode["parts"][number];

/** Why a script cannot be parsed. `line` counts from 1. */
export interface ParseProblem {
  readonly message: string;
  readonly line: number;
  readonly column: number;
}

type Library = typeof import("just-bash/browser");

let library: Promise<Library> | undefined;

/** The bundle for browsers needs nothing of Node and has no program that reaches this machine. */
function load(): Promise<Library> {
  library ??= import("just-bash/browser");
  return library;
}

/** The names of the programs that the shell brings along, besides its builtins. */
export async function ownPrograms(): Promise<readonly CommandName[]> {
  const { getCommandNames } = await load();
  return getCommandNames() as CommandName[];
}

/** How much a script may do; beyond it, the shell ends with `limitExitCode`. */
const executionLimits = {
  maxCommandCount: 60_000,
  maxLoopIterations: 12_000,
  maxCallDepth: 60,
  maxOutputSize: 4_000_000,
  maxStringLength: 2_000_000,
  maxFileSystemBytes: 16_000_000,
  // Time inside is the lab's; the limits above end a script that computes without end.
  maxExecutionTimeMs: Number.POSITIVE_INFINITY,
} as const;

/** The exit code of a script that exceeded a limit. */
export const limitExitCode = 126;

/** Changes a script between parsing and running it. */
export type PrepareScript = (script: ScriptNode) => ScriptNode;

/** Options of a shell. */
export interface ShellOptions extends Pick<BashOptions, "env" | "files"> {
  /** Which of its own programs it has. */
  readonly commands: readonly CommandName[];
  readonly programs: readonly Command[];
  readonly prepare: PrepareScript;
}

/** Creates a shell with its own files and programs. Nothing in it reaches this machine. */
export async function createShell({
  commands,
  programs,
  prepare,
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
  shell.registerTransformPlugin({
    name: "prepare",
    transform: ({ ast, metadata }) => ({ ast: prepare(ast), metadata }),
  });
  return shell;
}

/** Parses a script as the shell does, or says why that is impossible. */
export async function parseScript(text: string): Promise<ScriptNode | ParseProblem> {
  let script: ScriptNode = { type: "Script", statements: [] };
  if (text.trim() === "") return script;
  const shell = await createShell({
    commands: [],
    programs: [],
    prepare: (found) => {
      script = found;
      return { ...found, statements: [] };
    },
  });
  const { exitCode, stderr } = await shell.exec(text, { rawScript: true });
  return exitCode === 0 ? script : problemOf(stderr);
}

function problemOf(said: string): ParseProblem {
  const [, place = "", message = "it cannot be parsed"] =
    /^bash: (?:syntax error: )?(?:Parse error at |line )?([\d:]*):? ?(.*)/.exec(said) ?? [];
  const [line = 1, column = 1] = place.split(":").map(Number);
  return { message, line: line || 1, column: column || 1 };
}
