import { InputError, UsageError } from "@leaderlab/options";
import { type CommandLine, defineCommand } from "../command-line/command-line.ts";
import { duration, flag, port, toggle } from "../command-line/flag.ts";

const flags = {
  page: toggle("Show a `sim` recording in the web UI too, instead of rerunning it."),
  at: flag({
    placeholder: "DURATION",
    help: "Print the cluster's state at this time in the recording.",
    read: duration,
  }),
  port: flag({
    placeholder: "P",
    help: "The web UI's port; 0 for a free one.",
    initial: "5171",
    read: port,
  }),
  json: toggle("Print the verdict, the state or the web UI's address as one JSON object."),
};

interface ReplayOptions {
  readonly path: string;
  readonly isPage: boolean;
  readonly atMs: number | undefined;
  readonly port: number;
  readonly isJson: boolean;
}

const replayCommandLine: CommandLine<typeof flags, ReplayOptions> = {
  name: "replay",
  forms: ["FILE", "--page FILE", "--at DURATION FILE"],
  about:
    "Shows a recording of up to 64 MiB, or a `scenario run --real --compare` report, in the web UI. A `leaderlab sim` recording is rerun from its seed instead, and compared event by event.",
  flags,
  examples: ["run.jsonl", "--page failure.jsonl", "--at 66s run.jsonl", "partition.report.json"],
  notes:
    "Exit code 0: the timelines are identical; 1: they differ, or the web UI's port is in use; 2: inconclusive, or bad input. A recording from a release that simulated differently is inconclusive. The first difference is always shown.",
  allowPositionals: true,
  read({ page, at, port: pagePort, json }, [path, ...extraArgs]) {
    if (path === undefined || extraArgs.length > 0)
      throw new UsageError("expected exactly one file");
    if (page && at !== undefined) throw new UsageError("--page and --at cannot be combined");
    return { path, isPage: page, atMs: at, port: pagePort, isJson: json };
  },
};

/** Implements `leaderlab replay`. */
export const runReplay = defineCommand(
  replayCommandLine,
  async ({ path, isPage, atMs, port, isJson }, terminal) => {
    const { classifyFile } = await import("../replay/classify-file.ts");
    const kind = classifyFile(path);
    if (kind === "report" && atMs !== undefined)
      throw new InputError(`${path} is a report with two runs; open it without --at`);
    if (atMs === undefined && (isPage || kind !== "other")) {
      const { showRecording } = await import("../replay/show-recording.ts");
      return showRecording({ path, port, isJson }, terminal);
    }
    if (atMs !== undefined) {
      const { showState } = await import("../replay/show-state.ts");
      return showState({ path, atMs, isJson }, terminal);
    }
    const { compareReplay } = await import("../replay/compare-replay.ts");
    return compareReplay({ path, isJson }, terminal);
  },
);
