import { type Command, defineCommand } from "../command-line/command-line.ts";
import { anyString, type Flags, flag, toggle } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { LabApi, LabError } from "../lab/lab-api.ts";
import type { LabCommand } from "../lab/lab-command.ts";
import { type LabCommandName, labCommands } from "../lab/lab-commands.ts";
import { readRunningLab } from "../lab-folder/lab-info.ts";
import { LabFolderError, readLabDir } from "../lab-folder/lab-paths.ts";

const defaultApi = "http://127.0.0.1:5170";

const commonFlags = {
  api: flag({
    placeholder: "URL",
    help: `The playground's URL. Default: LEADERLAB_API, or ${defaultApi}.`,
    read: anyString,
  }),
  dir: flag({
    placeholder: "FOLDER",
    help: "The folder of a lab that runs with `leaderlab up --dir`, instead of --api.",
    read: readLabDir,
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
      flags: { readonly api?: unknown; readonly dir?: unknown; readonly json?: unknown },
      args: readonly string[],
    ) => {
      if (flags.api !== undefined && flags.dir !== undefined) {
        throw new UsageError("--api and --dir both name the lab; pass only one of them");
      }
      return { flags, args };
    },
  };
  return defineCommand(line, async ({ flags, args }, terminal) => {
    const isJson = flags.json === true;
    try {
      const lab = typeof flags.dir === "string" ? await readRunningLab(flags.dir) : undefined;
      const base = lab?.apiUrl ?? flags.api ?? terminal.env["LEADERLAB_API"] ?? defaultApi;
      const api = new LabApi(String(base), !isJson);
      const { json, text, code = 0 } = await command.run({ api, args, flags });
      terminal.out(`${isJson ? JSON.stringify(json) : text}\n`);
      return { code };
    } catch (error) {
      if (!(error instanceof LabError || error instanceof LabFolderError)) throw error;
      if (isJson && error instanceof LabError && error.failure)
        terminal.out(`${JSON.stringify(error.failure)}\n`);
      terminal.err(`leaderlab ${name}: ${error.message}\n`);
      // For `invariants`, exit code 1 means that an invariant was violated.
      return { code: name === "invariants" ? 2 : 1 };
    }
  });
}
