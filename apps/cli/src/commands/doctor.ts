import { type CommandLine, defineCommand } from "../command-line/command-line.ts";
import { toggle } from "../command-line/flag.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";

const flags = { json: toggle("Print the output as JSON.") };

const doctorCommandLine: CommandLine<typeof flags, { readonly isJson: boolean }> = {
  name: "doctor",
  forms: ["[flags]"],
  about:
    "Checks this machine for Node, free ports and the programs that probes call, and suggests fixes.",
  flags,
  examples: [""],
  notes: "Exit code 0: `leaderlab up` can start; 1: a problem must be fixed first; 2: bad input.",
  read: ({ json }) => ({ isJson: json }),
};

/** Runs `leaderlab doctor`. Exits with 1 if `leaderlab up` could not start on this machine. */
export const runDoctor = defineCommand(doctorCommandLine, async ({ isJson }, terminal) => {
  const { diagnose } = await import("../doctor/diagnoses.ts");
  const diagnoses = await diagnose(terminal.env["PATH"] ?? "");
  const status = diagnoses.some(({ result }) => result === "problem") ? "fail" : "pass";
  if (isJson) terminal.out(formatJsonReport({ diagnoses }, status));
  else {
    for (const { result, what, advice } of diagnoses) {
      const line = `${result.padEnd(7)}  ${what}`;
      terminal.out(`${wrapColumns(line, terminal.columns)}\n`);
      // The advice is a command to copy, so it is not wrapped.
      if (advice !== undefined) terminal.out(`         ${advice}\n`);
    }
  }
  return { code: verdictCodes[status] };
});
