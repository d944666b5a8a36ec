import { type TrialLink, writeTrialLink } from "../../src/incident/incident-input.ts";
import { RecordingScreen } from "../runs/file-screen.tsx";
import { loadRecording } from "../runs/load-recording.ts";
import { usePage } from "../screens/page-context.ts";
import { LoadingScreen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";

/** One run of "Your cluster" in the player, at its worst moment. */
export function TrialScreen({ trial }: { trial: TrialLink }) {
  const { simulation } = usePage();
  const name = `Run ${trial.phase + 1}`;
  const { value: run } = useLoading(async (signal) => {
    const { text, worstMomentMs } = await simulation.request("trial", { link: trial });
    const recording = await loadRecording(new File([text], name), simulation, signal);
    recording.player.seek(worstMomentMs);
    return { ...recording, link: writeTrialLink(trial) };
  });
  return run ? <RecordingScreen run={run} /> : <LoadingScreen name={name} />;
}
