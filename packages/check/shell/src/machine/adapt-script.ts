import { baseName } from "@leaderlab/check-model";
import type {
  CommandNode,
  ScriptNode,
  SimpleCommandNode,
  StatementNode,
  WordNode,
  WordPartNode,
} from "./just-bash.ts";

/** The variable that replaces `$SECONDS`, and holds the virtual time since the script started. */
export const secondsVariable = "LAB_SECONDS";

/** Internal programs that replace features of the shell. */
export const internalPrograms = {
  /** Opens a TCP connection to `/dev/tcp/HOST/PORT`. */
  connect: "connect-to-port",
  /** Runs a background job, given its index. */
  job: "background-job",
  /** Replaces `wait`, since jobs run in virtual time. */
  wait: "wait-for-jobs",
  /** Replaces `.` and `source`, since the sourced file is not available. */
  source: "source-file",
  /** Records the computed names of the variables that a start script reads, and echoes them. */
  lookUp: "look-up-variables",
  /** Records the names of the variables that a start script tests. */
  test: "test-variables",
  /** Prints its arguments, omitting the middle of a long list. */
  shorten: "shortened-list",
} as const;

type Replace = (node: { readonly type: string }) => unknown;

function replaceNodes(value: unknown, replace: Replace): unknown {
  if (typeof value !== "object" || value === null) return value;
  const fields = value as { [key: string]: unknown };
  for (const key of Object.keys(fields)) fields[key] = replaceNodes(fields[key], replace);
  return typeof fields["type"] === "string" ? replace(fields as { type: string }) : value;
}

/**
 * Rewrites a parsed script where the virtual shell differs from a real one: `exec` ends the script,
 * `/dev/tcp` connects, background jobs run separately, and `$SECONDS` follows virtual time. Long
 * retry lists are shortened. The script's background jobs are appended to `jobs`.
 */
export function adaptScript(script: ScriptNode, jobs: StatementNode[]): void {
  const loopConditions = new Set<unknown>();
  replaceNodes(script, (node) => {
    if (node.type === "While") {
      const { condition } = node as Extract<CommandNode, { type: "While" }>;
      loopConditions.add(condition[0]?.pipelines[0]?.commands[0]);
    }
    return node;
  });
  replaceNodes(script, (node) => {
    switch (node.type) {
      case "SimpleCommand":
        return isPrompt(node as SimpleCommandNode) && !loopConditions.has(node)
          ? command("true")
          : adaptCommand(node as SimpleCommandNode);
      case "ArithmeticExpansion":
        return withExpandedOperands(node as Extract<WordPartNode, { type: "ArithmeticExpansion" }>);
      case "For":
        return withShortList(node as Extract<CommandNode, { type: "For" }>);
      case "Statement": {
        const statement = node as StatementNode;
        if (!statement.background) return statement;
        jobs.push({ ...statement, background: false });
        return createStatement(command(internalPrograms.job, literal(String(jobs.length - 1))));
      }
      default:
        return withVirtualTime(node);
    }
  });
}

/** Prepends `set -o` for each option, as if the shell had been started with those flags. */
export function setOptions(script: ScriptNode, options: readonly string[]): void {
  const settings = options.map((name) => command("set", literal("-o"), literal(name)));
  script.statements.unshift(...settings.map((item) => createStatement(item)));
}

/** Returns whether a command waits for the user to press Enter: `read` without a variable or an input. */
function isPrompt({ name, args, redirections }: SimpleCommandNode): boolean {
  if (wordText(name) !== "read" || redirections.length > 0) return false;
  const words = args.map((arg) => wordText(arg) ?? "");
  const isFlagWithoutTimeout = (word: string) => /^-[^t]+$/.test(word);
  const takesValue = (flag = "") => /^-\w*[pn]$/.test(flag);
  return words.every((word, index) => isFlagWithoutTimeout(word) || takesValue(words[index - 1]));
}

function adaptCommand(node: SimpleCommandNode): CommandNode {
  const socket = node.redirections.find(({ target }) => isSocketPath(target));
  if (socket !== undefined) {
    const connection = command(internalPrograms.connect, socket.target as WordNode);
    socket.target = literal("/dev/null");
    return createGroup([connection, adaptCommand(node)]);
  }
  const name = wordText(node.name);
  const [first, ...rest] = node.args;
  if (name === undefined) return node.name === null ? node : withSplitName(node, node.name);
  if (name === "wait") node.name = literal(internalPrograms.wait);
  else if (name === "." || name === "source") node.name = literal(internalPrograms.source);
  // A program is identified by its name alone, whatever its directory.
  else if (/^[\w./-]*\/[\w.-]+$/.test(name)) node.name = literal(baseName(name));
  if (name === "exec" && first === undefined) {
    // Drop redirections of the script's own output. They do not affect the result, and the shell
    // would wrongly apply them to pipes too.
    node.redirections = node.redirections.filter(
      ({ operator, fd }) => operator.startsWith("<") || (fd ?? 1) > 2,
    );
  }
  if (name !== "exec" || first === undefined || wordText(first)?.startsWith("-")) return node;
  node.name = first;
  node.args = rest;
  return createGroup([adaptCommand(node)], [command("exit")]);
}

/**
 * Handles a command name that may expand to several words, as in `$LNCLI state`. The virtual
 * shell's `exec` splits them without ending the script.
 */
function withSplitName(node: SimpleCommandNode, name: WordNode): CommandNode {
  const { redirections } = node;
  node.args = [name, ...node.args];
  node.name = literal("exec");
  node.redirections = [];
  return redirections.length === 0 ? node : { ...createGroup([node]), redirections };
}

const isSocketPath = (target: { readonly type: string }) =>
  target.type === "Word" && /^\/dev\/(tcp|udp)\//.test(leadingText(target as WordNode));

/** Shortens lists such as `{1..300}` and `$(seq 300)`, whose middle iterations add nothing. */
function withShortList(node: Extract<CommandNode, { type: "For" }>): CommandNode {
  const { words } = node;
  const isNumericRange = words?.some(({ parts: [part] }) =>
    part?.type === "CommandSubstitution"
      ? /^seq /.test(part.body.statements[0]?.sourceText ?? "")
      : part?.type === "BraceExpansion",
  );
  if (words === null || !isNumericRange) return node;
  const list = createStatement(command(internalPrograms.shorten, ...words));
  const body: ScriptNode = { type: "Script", statements: [list] };
  const part = { type: "CommandSubstitution", body, legacy: false } as const;
  return { ...node, words: [{ type: "Word", parts: [part] }] };
}

/**
 * Works around the virtual shell evaluating `$((${HOSTNAME##*-}))` to 0, by expanding the operands
 * first.
 */
function withExpandedOperands(
  node: Extract<WordPartNode, { type: "ArithmeticExpansion" }>,
): WordPartNode {
  const { originalText = "" } = node.expression;
  if (!/\$\{\w+(?:[#%/]|:[ \d])|\$\(.*HOSTNAME/.test(originalText)) return node;
  const value = `LAB_SUM="${originalText}"; echo $((LAB_SUM))`;
  const statement = createStatement(
    command("eval", { type: "Word", parts: [{ type: "SingleQuoted", value }] }),
  );
  return {
    type: "CommandSubstitution",
    body: { type: "Script", statements: [statement] },
    legacy: false,
  };
}

function withVirtualTime(node: object): unknown {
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

function createGroup(...lists: readonly (readonly CommandNode[])[]) {
  const body = lists.map((commands) => createStatement(...commands));
  return { type: "Group" as const, body, redirections: [] };
}

function createStatement(...commands: readonly CommandNode[]): StatementNode {
  const pipelines = commands.map((item) => {
    return { type: "Pipeline" as const, commands: [item], negated: false };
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

function leadingText({ parts: [part] }: WordNode): string {
  if (part?.type === "DoubleQuoted") return leadingText({ type: "Word", parts: part.parts });
  return part?.type === "Literal" || part?.type === "SingleQuoted" ? part.value : "";
}

export function wordText(word: WordNode | null): string | undefined {
  if (word === null) return undefined;
  return word.parts.length === 1 ? leadingText(word) || undefined : undefined;
}
