import { useState } from "preact/hooks";
import { LiveRun } from "../runs/live-run.ts";
import { RunScreen } from "../runs/run-screen.tsx";
import { useRun } from "../runs/use-run.ts";
import { LoadingScreen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import { useStore } from "../ui/store.ts";
import { LabControls } from "./lab-controls.tsx";
import { Playground } from "./playground.tsx";

/** The lab that serves this page. One that can fail over opens as the playground. */
export function LiveScreen() {
  const [run] = useState(() => new LiveRun());
  useStore(run);
  const view = useRun(run);
  const { isLoading } = useLoading((signal) => run.start(signal));
  if (isLoading) return <LoadingScreen name="Live" />;
  const { nodes } = run.snapshot ?? run.player.presentState;
  const canFailOver = nodes.length > 1 && !run.player.isStandalone;
  if (canFailOver) return <Playground run={run} view={view} />;
  return (
    <RunScreen view={view}>
      <LabControls run={run} selected={view.selected} />
    </RunScreen>
  );
}
