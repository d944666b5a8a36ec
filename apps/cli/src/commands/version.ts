import { type CommandLine, defineCommand } from "../command-line/command-line.ts";
import { toggle } from "../command-line/flag.ts";
import { version } from "../process/version.ts";

const flags = { json: toggle("Print the version as one JSON object.") };

const versionCommandLine: CommandLine<typeof flags, { readonly isJson: boolean }> = {
  name: "version",
  forms: ["[flags]"],
  about: "Prints leaderlab's version. Under npx, --version prints npm's instead.",
  flags,
  examples: [""],
  notes: "Exit code 0.",
  read: ({ json }) => ({ isJson: json }),
};

/** Runs `leaderlab version`. */
export const runVersion = defineCommand(versionCommandLine, ({ isJson }, terminal) => {
  terminal.out(`${isJson ? JSON.stringify({ version }) : `leaderlab ${version}`}\n`);
  return { code: 0 };
});
