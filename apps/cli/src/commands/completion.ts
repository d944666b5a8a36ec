import { UsageError } from "@leaderlab/options";
import { type Command, type CommandLine, defineCommand } from "../command-line/command-line.ts";
import { toggle } from "../command-line/flag.ts";
import { bashScript } from "../completion/bash-script.ts";
import { fishScript } from "../completion/fish-script.ts";
import { formatJsonReport } from "../terminal/json-report.ts";

const scripts = { bash: bashScript, zsh: bashScript, fish: fishScript };

type Shell = keyof typeof scripts;

const flags = { json: toggle("Print one JSON object, with the script as its text.") };

interface CompletionOptions {
  readonly shell: Shell;
  readonly isJson: boolean;
}

const completionCommandLine: CommandLine<typeof flags, CompletionOptions> = {
  name: "completion",
  forms: ["[bash|zsh|fish]"],
  about: `Prints a completion script for commands, flags and values. Load it at shell startup:
  bash, zsh:  eval "$(leaderlab completion)"
  fish:       leaderlab completion fish | source`,
  flags,
  examples: ["", "fish"],
  allowPositionals: true,
  read({ json }, [shell = "bash", ...extra]) {
    if (Object.hasOwn(scripts, shell) && extra.length === 0)
      return { shell: shell as Shell, isJson: json };
    throw new UsageError(`expected one of ${Object.keys(scripts).join(", ")}`);
  },
};

interface CommandEntry {
  readonly name: string;
  readonly summary: string;
  load(): Promise<Command>;
}

/** Creates `leaderlab completion`, which loads every command to read its flags. */
export function completionCommand(commands: readonly CommandEntry[]): Command {
  return defineCommand(completionCommandLine, async ({ shell, isJson }, terminal) => {
    const entries = await Promise.all(
      commands.map(async ({ name, summary, load }) => {
        const { line } = await load();
        return { name, summary, flags: line?.flags };
      }),
    );
    const text = scripts[shell](entries);
    terminal.out(isJson ? formatJsonReport({ shell, text }) : text);
    return { code: 0 };
  });
}
