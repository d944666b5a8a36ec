import { realRuns, reportFileName } from "../../src/course/real-runs.ts";
import { usePage } from "../screens/page-context.ts";
import { isSavedPage } from "../screens/save.ts";
import { LoadingScreen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import { wholeTime } from "../timeline/visible-time.ts";
import { ComparisonReplay } from "./comparison-replay.tsx";
import { loadRecording } from "./load-recording.ts";
import { RaceReplay } from "./race-replay.tsx";
import { RunScreen } from "./run-screen.tsx";
import type { RunSource } from "./run-source.ts";
import { useRun } from "./use-run.ts";

/** A recording, given as a file or as the name of one next to the page. */
export function FileScreen({ file }: { file: File | string }) {
  const { simulation } = usePage();
  const { value: run } = useLoading((signal) =>
    loadRecording(file, isSavedPage ? undefined : simulation, signal),
  );
  if (run === undefined)
    return <LoadingScreen name={typeof file === "string" ? file : file.name} />;
  if (run.race !== undefined) return <RaceReplay player={run.player} report={run.race} />;
  if (run.comparison === undefined) return <RecordingScreen run={run} />;
  const lesson = realRuns.find((realRun) => reportFileName(realRun) === file)?.lesson;
  return <ComparisonReplay report={run.comparison} lesson={lesson} />;
}

/** A run that cannot be changed, with all of it on the timeline. */
export function RecordingScreen({ run }: { run: RunSource }) {
  return <RunScreen view={useRun(run, wholeTime(run.player))} />;
}
