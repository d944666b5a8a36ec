import { formatSeconds } from "@leaderlab/clock";
import type { RealRun } from "@leaderlab/experiments/real";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { renderEvent } from "../terminal/event-line.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import { getStderrColumns } from "../terminal/stderr-columns.ts";
import { createStyle } from "../terminal/style.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { formatOutcome } from "./format-outcome.ts";
import { type PlayRealOptions, playReal } from "./play-real.ts";

/** Implements `scenario run --real`, which prints what a run in memory prints. */
export async function runReal(
  options: PlayRealOptions & { readonly isJson: boolean },
  terminal: Terminal,
): Promise<ExitStatus> {
  const { scenario, isJson } = options;
  const style = createStyle(terminal.hasColor);
  const wrap = (text: string) => wrapColumns(text, terminal.columns);
  const run = await playReal(options, terminal, {
    onStart() {
      if (!isJson) terminal.out(`${style.bold(wrap(escapeStrings(scenario.title)))}\n`);
    },
    onEvent: (event) =>
      terminal.out(
        isJson ? `${JSON.stringify(event)}\n` : wrap(renderEvent(event, style, terminal.clock)),
      ),
  });
  const { outcome, versions, cpu } = run;
  terminal.out(
    isJson
      ? formatJsonReport({ ...outcome, versions, cpu }, outcome.verdict)
      : wrap(formatOutcome(outcome, run.events, style)),
  );
  for (const note of listNotes(run, options.real?.logsFolder))
    terminal.err(`${wrapColumns(note, getStderrColumns(terminal))}\n`);
  return { code: verdictCodes[outcome.verdict] };
}

function listNotes({ outcome, cpu }: RealRun, logsFolder: string | undefined): readonly string[] {
  const busyNote = `The machine was busy, which stretches times: a program waited ${formatSeconds(cpu.waitMs)} for a CPU within 10 s.`;
  const logsNote =
    logsFolder === undefined
      ? "To keep the programs' logs, add --logs FOLDER."
      : `The programs' logs are in ${logsFolder}.`;
  return [...(cpu.isStarved ? [busyNote] : []), ...(outcome.holds ? [] : [logsNote])];
}
