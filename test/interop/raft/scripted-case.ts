/** A command from raft's own test cases, with its expected output. */
export interface Command {
  readonly line: number;
  readonly name: string;
  /** The positional arguments, which are mostly member IDs. */
  readonly words: readonly string[];
  /** `key=value` or `key=(value,value)`. */
  readonly options: Readonly<Record<string, readonly string[]>>;
  /** The input lines below the command. */
  readonly input: string;
  /** The expected output, without log lines, because our raft does not log. */
  readonly output: readonly string[];
}

/**
 * Parses a file of commands. Each command's output follows a line of dashes and ends at a blank
 * line.
 */
export function parseCase(text: string): Command[] {
  const commands: Command[] = [];
  const lines = text.split("\n");
  for (let at = 0; at < lines.length; at++) {
    const first = lines[at] ?? "";
    if (first === "" || first.startsWith("#")) continue;
    const dashes = lines.indexOf("----", at);
    const end = lines.indexOf("", dashes);
    const [name = "", ...rest] = first.split(/\s+/);
    const options = rest.filter((word) => word.includes("="));
    commands.push({
      line: at + 1,
      name,
      words: rest.filter((word) => !word.includes("=")),
      options: Object.fromEntries(options.map(parseOption)),
      input: lines.slice(at + 1, dashes).join(" "),
      output: lines.slice(dashes + 1, end < 0 ? undefined : end).filter(isResult),
    });
    at = end < 0 ? lines.length : end;
  }
  return commands;
}

function parseOption(word: string): [string, string[]] {
  const [key = "", value = ""] = word.split("=");
  return [key, value.replace(/[()]/g, "").split(",")];
}

function isResult(line: string): boolean {
  return line !== "ok" && !/^\s*(DEBUG|INFO|WARN|ERROR) /.test(line);
}
