import type {
  CommandNode,
  ScriptNode,
  SimpleCommandNode,
  StatementNode,
  WordNode,
} from "./just-bash.ts";

/** The variable in which a played script finds the seconds since its start. */
export const secondsVariable = "LAB_SECONDS";

/** Programs of ours that take the place of what a shell does itself. */
export const innerPrograms = {
  /** Opens a TCP connection to `/dev/tcp/HOST/PORT`. */
  connect: "connect-to-port",
  /** Runs a background job, by its number. */
  job: "background-job",
  /** Takes the place of `wait`: jobs run in the lab's time. */
  wait: "wait-for-jobs",
  /** Takes the place of `.` and `source`: the other file is not known. */
  source: "source-file",
  /** Prints its arguments, without most of the middle of a long list. */
  shorten: "shortened-list",
} as const;

/** Nodes in which a value may be replaced. */
type Replace = (node: { readonly type: string }) => unknown;

/** Replaces nodes of a syntax tree in place, the inner ones first. */
function replaceIn(value: unknown, replace: Replace): unknown {
  if (typeof value !== "object" || value === null) return value;
  const fields = value as { [key: string]: unknown };
  for (const key of Object.keys(fields)) fields[key] = replaceIn(fields[key], replace);
  return typeof fields["type"] === "string" ? replace(fields as { type: string }) : value;
}

/**
 * Changes a parsed script where the virtual shell differs from a real one: `exec` ends it, `/dev/tcp` connects, jobs run
 * apart, `$SECONDS` is the lab's time, and a long list of tries is shorter. Adds its background jobs to the others.
 */
export function adaptScript(script: ScriptNode, jobs: StatementNode[]): void {
  replaceIn(script, (node) => {
    switch (node.type) {
      case "SimpleCommand":
        return adaptCommand(node as SimpleCommandNode);
      case "For":
        return withShortList(node as Extract<CommandNode, { type: "For" }>);
      case "Statement": {
        const statement = node as StatementNode;
        if (!statement.background) return statement;
        jobs.push({ ...statement, background: false });
        return statementOf(command(innerPrograms.job, literal(String(jobs.length - 1))));
      }
      default:
        return withLabTime(node);
    }
  });
}

/** Makes a script begin with these options set, like a shell that has them as flags. */
export function setOptions(script: ScriptNode, options: readonly string[]): void {
  const settings = options.map((name) => command("set", literal("-o"), literal(name)));
  script.statements.unshift(...settings.map((one) => statementOf(one)));
}

function adaptCommand(node: SimpleCommandNode): CommandNode {
  const port = node.redirections.find(({ target }) => isPort(target));
  if (port !== undefined) {
    const connection = command(innerPrograms.connect, port.target as WordNode);
    port.target = literal("/dev/null");
    return groupOf([connection, adaptCommand(node)]);
  }
  const name = textOf(node.name);
  const [first, ...rest] = node.args;
  if (name === undefined) return node.name === null ? node : withSplitName(node, node.name);
  if (name === "wait") node.name = literal(innerPrograms.wait);
  else if (name === "." || name === "source") node.name = literal(innerPrograms.source);
  // Wherever a program is, it is the same one.
  else if (/^[\w./-]*\/[\w.-]+$/.test(name)) node.name = literal(programName(name));
  if (name === "exec" && first === undefined) {
    // Where the script's own output goes changes nothing, but the shell would also send there what pipes get.
    node.redirections = node.redirections.filter(
      ({ operator, fd }) => operator.startsWith("<") || (fd ?? 1) > 2,
    );
  }
  if (name !== "exec" || first === undefined || textOf(first)?.startsWith("-")) return node;
  node.name = first;
  node.args = rest;
  return groupOf([adaptCommand(node)], [command("exit")]);
}

/** `$LNCLI state`: the variable may be several words. The shell's own `exec` splits them, and does not end the script. */
function withSplitName(node: SimpleCommandNode, name: WordNode): CommandNode {
  const { redirections } = node;
  node.args = [name, ...node.args];
  node.name = literal("exec");
  node.redirections = [];
  return redirections.length === 0 ? node : { ...groupOf([node]), redirections };
}

const isPort = (target: { readonly type: string }) =>
  target.type === "Word" && /^\/dev\/(tcp|udp)\//.test(startOf(target as WordNode));

/** `{1..300}` and `$(seq 300)`: what the tries in the middle do is known from the first ones. */
function withShortList(node: Extract<CommandNode, { type: "For" }>): CommandNode {
  const { words } = node;
  const isCounted = words?.some(({ parts: [part] }) =>
    part?.type === "CommandSubstitution"
      ? /^seq /.test(part.body.statements[0]?.sourceText ?? "")
      : part?.type === "BraceExpansion",
  );
  if (words === null || !isCounted) return node;
  const list = statementOf(command(innerPrograms.shorten, ...words));
  const body: ScriptNode = { type: "Script", statements: [list] };
  const part = { type: "CommandSubstitution", body, legacy: false } as const;
  return { ...node, words: [{ type: "Word", parts: [part] }] };
}

/** Gives `$SECONDS` another name, under which the lab keeps it. */
function withLabTime(node: object): unknown {
  const fields = node as { [key: string]: unknown };
  for (const key of ["parameter", "name"]) {
    if (fields[key] === "SECONDS") fields[key] = secondsVariable;
  }
  const { originalText } = fields;
  if (typeof originalText === "string") {
    fields["originalText"] = originalText.replace(/\bSECONDS\b/g, secondsVariable);
  }
  return node;
}

/** Lists of commands that depend on each other, as one command. */
function groupOf(...lists: readonly (readonly CommandNode[])[]) {
  const body = lists.map((commands) => statementOf(...commands));
  return { type: "Group" as const, body, redirections: [] };
}

function statementOf(...commands: readonly CommandNode[]): StatementNode {
  const pipelines = commands.map((one) => {
    return { type: "Pipeline" as const, commands: [one], negated: false };
  });
  const operators = pipelines.slice(1).map(() => "&&" as const);
  return { type: "Statement", pipelines, operators, background: false };
}

function command(name: string, ...args: WordNode[]): SimpleCommandNode {
  const parts = { assignments: [], redirections: [] };
  return { type: "SimpleCommand", name: literal(name), args, ...parts };
}

function literal(value: string): WordNode {
  return { type: "Word", parts: [{ type: "Literal", value }] };
}

/** The text at the start of a word; empty when it starts with something else. */
function startOf({ parts: [part] }: WordNode): string {
  if (part?.type === "DoubleQuoted") return startOf({ type: "Word", parts: part.parts });
  return part?.type === "Literal" || part?.type === "SingleQuoted" ? part.value : "";
}

/** A program's name without its folder. */
export const programName = (path: string) => path.slice(path.lastIndexOf("/") + 1);

/** A word's text, when it is a literal one. */
export function textOf(word: WordNode | null): string | undefined {
  if (word === null) return undefined;
  return word.parts.length === 1 ? startOf(word) || undefined : undefined;
}
