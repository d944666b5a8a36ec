import { formatSeconds } from "@leaderlab/clock";
import type { RealRun } from "@leaderlab/experiments/real";
import { getStderrColumns } from "../terminal/stderr-columns.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { type PlayRealOptions, playReal } from "./play-real.ts";
import { createRunPrinter, type PrintOptions } from "./run-printer.ts";

/** Implements `scenario run --real`, which prints what a run in memory prints. */
export async function runReal(
  options: PlayRealOptions & PrintOptions,
  terminal: Terminal,
): Promise<ExitStatus> {
  const print = createRunPrinter(options, terminal);
  const run = await playReal(options, terminal, {
    onStart: print.title,
    onEvent: (event) => print.event(event, terminal.clock),
  });
  const { outcome, versions, cpu } = run;
  print.outcome(outcome, run.events, { versions, cpu });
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
