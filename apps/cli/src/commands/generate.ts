import { generators } from "@leaderlab/check-formats";
import { wrapText } from "@leaderlab/text";
import { defineCommand } from "../command-line/command-line.ts";
import { generateCommandLine } from "../generate/generate-options.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import { getStderrColumns } from "../terminal/stderr-columns.ts";

/** Runs `leaderlab generate`. Exits with 2 for bad input. */
export const runGenerate = defineCommand(generateCommandLine, (request, terminal) => {
  const { target, options, isJson, warnings } = request;
  for (const warning of warnings)
    terminal.err(wrapText(`leaderlab generate: warning: ${warning}\n`, getStderrColumns(terminal)));
  const text = generators[target](options);
  terminal.out(isJson ? formatJsonReport({ target, text }) : text);
  return { code: 0 };
});
