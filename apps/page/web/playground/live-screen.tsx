import { useState } from "preact/hooks";
import { LiveRun } from "../runs/live-run.ts";
import { useRun } from "../runs/use-run.ts";
import { LoadingScreen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import { useStore } from "../ui/store.ts";
import { Playground } from "./playground.tsx";

/** The lab that serves this page. */
export function LiveScreen() {
  const [run] = useState(() => new LiveRun());
  useStore(run);
  const view = useRun(run);
  const { isLoading } = useLoading((signal) => run.start(signal));
  if (isLoading) return <LoadingScreen name="Live" />;
  return <Playground run={run} view={view} />;
}
