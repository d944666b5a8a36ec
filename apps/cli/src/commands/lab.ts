import { existsSync } from "node:fs";
import { getLabPaths, LabFolderError, LabInUseError, readLabDir } from "@leaderlab/lab-core/folder";
import { spellFlag } from "@leaderlab/lab-core/messages";
import { CommandError, UsageError } from "@leaderlab/options";
import { type Command, defineCommand } from "../command-line/command-line.ts";
import { anyString, type Flags, type FlagValues, flag, toggle } from "../command-line/flag.ts";
import { findLab, requireRunningLab } from "../lab/find-lab.ts";
import { defaultApi, LabApi } from "../lab/lab-api.ts";
import type { LabCommand, LabCommandResult } from "../lab/lab-command.ts";
import { type LabCommandName, labCommands } from "../lab/lab-commands.ts";
import { locateLab } from "../lab/locate-lab.ts";
import { createStyle } from "../terminal/style.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";

const maxAttempts = 20;

const commonFlags = {
  api: flag({
    placeholder: "URL",
    help: `The lab's URL. Default: LEADERLAB_API, then the project's running lab, then ${defaultApi}.`,
    read: anyString,
  }),
  dir: flag({
    placeholder: "FOLDER",
    help: "The lab's folder, instead of --api. Default: .lab, here or in a parent folder.",
    read: readLabDir,
  }),
  json: toggle("Print the reply as JSON."),
};

/** Creates a command that sends a request to a running lab. */
export async function labCommand(name: LabCommandName): Promise<Command> {
  const entry = labCommands[name];
  const command = (typeof entry === "function" ? await entry() : entry) as LabCommand<Flags>;
  const line = {
    name,
    forms: [`${command.form ?? ""} [flags]`.trimStart()],
    about: command.about,
    flags: { ...command.flags, ...commonFlags },
    examples: command.examples,
    notes: command.notes,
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
    const run = (base: string) =>
      command.run({
        api: new LabApi(base, !isJson),
        clock: terminal.clock,
        style: createStyle(terminal.hasColor),
        columns: terminal.columns,
        args,
        flags,
      });
    const location = await locateLab(flags as FlagValues<typeof commonFlags>, terminal);
    const {
      json,
      text,
      code = 0,
    } = await ("dir" in location
      ? runInFolder(location.dir, { whenStopped: command.whenStopped, args, flags, run }, terminal)
      : run(location.api));
    terminal.out(`${isJson ? JSON.stringify(json) : wrapColumns(text, terminal.columns)}\n`);
    return { code };
  });
}

interface Invocation {
  readonly whenStopped: LabCommand<Flags>["whenStopped"];
  readonly args: readonly string[];
  readonly flags: FlagValues<Flags>;
  run(apiUrl: string): Promise<LabCommandResult>;
}

/** Runs a command on the lab in `dir`. A folder without a lab is bad input, but a stopped lab is not. */
async function runInFolder(
  dir: string,
  { whenStopped, args, flags, run }: Invocation,
  terminal: Terminal,
): Promise<LabCommandResult> {
  try {
    if (whenStopped === undefined) {
      const { info } = await requireRunningLab(dir, terminal.clock);
      return await run(info.apiUrl);
    }
    for (let attempt = 1; ; attempt++) {
      const apiUrl = await findLab(dir, terminal.clock);
      if (apiUrl !== undefined) return await run(apiUrl);
      if (whenStopped !== "start")
        return whenStopped(dir, { args, flags, columns: terminal.columns });
      const { withTransientLab } = await import("../up/transient-lab.ts");
      try {
        return await withTransientLab(dir, terminal, run);
      } catch (error) {
        // Another command has taken the folder in the meantime.
        if (!(error instanceof LabInUseError) || attempt === maxAttempts) throw error;
      }
    }
  } catch (error) {
    if (!(error instanceof LabFolderError)) throw error;
    const { state } = getLabPaths(dir);
    throw new CommandError(error.describe(spellFlag), existsSync(state) ? undefined : 2);
  }
}
