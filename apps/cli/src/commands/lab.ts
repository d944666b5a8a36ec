import { type Command, defineCommand } from "../command-line/command-line.ts";
import { anyString, type Flags, flag, toggle } from "../command-line/flag.ts";
import { LabApi, LabError } from "../lab/lab-api.ts";
import type { LabCommand } from "../lab/lab-command.ts";
import { type LabCommandName, labCommands } from "../lab/lab-commands.ts";

const defaultApi = "http://127.0.0.1:5170";

const commonFlags = {
  api: flag({
    placeholder: "URL",
    help: `The playground's URL. Default: LEADERLAB_API, or ${defaultApi}.`,
    read: anyString,
  }),
  json: toggle("Print the reply as JSON."),
};

/** Creates a command that sends a request to a running playground. */
export function labCommand(name: LabCommandName): Command {
  const command = labCommands[name] as LabCommand<Flags>;
  const line = {
    name,
    forms: [`${command.form ?? ""} [flags]`.trimStart()],
    about: command.about,
    flags: { ...command.flags, ...commonFlags },
    examples: command.examples,
    allowPositionals: true,
    read: (
      flags: { readonly api?: unknown; readonly json?: unknown },
      args: readonly string[],
    ) => ({
      flags,
      args,
    }),
  };
  return defineCommand(line, async ({ flags, args }, terminal) => {
    const isJson = flags.json === true;
    const base = flags.api ?? terminal.env["LEADERLAB_API"] ?? defaultApi;
    try {
      const api = new LabApi(String(base), !isJson);
      const { json, text, code = 0 } = await command.run({ api, args, flags });
      terminal.out(`${isJson ? JSON.stringify(json) : text}\n`);
      return { code };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      terminal.err(`leaderlab ${name}: ${error.message}\n`);
      // For `invariants`, exit code 1 means that an invariant was violated.
      return { code: name === "invariants" ? 2 : 1 };
    }
  });
}
