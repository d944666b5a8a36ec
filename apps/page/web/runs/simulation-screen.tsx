import { pluralize } from "@leaderlab/text";
import { writeLink } from "../../src/run-link.ts";
import { useLoading } from "../screens/use-loading.ts";
import { useStore } from "../ui/store.ts";
import { ClusterForm } from "./cluster-form.tsx";
import { Offer } from "./offer.tsx";
import { isSameRun, maxKeptRuns } from "./run-history.ts";
import { ViewsNote } from "./run-panel.tsx";
import { RunScreen } from "./run-screen.tsx";
import { ReplayComparison, SafeguardSwitches } from "./safeguard-bar.tsx";
import type { SimulatedRun } from "./simulated-run.ts";
import { useRun } from "./use-run.ts";

/** The simulated run that a link describes. Each new `visit` replaces the run. */
export function SimulationScreen({
  run,
  visit,
}: {
  run: SimulatedRun;
  visit: { readonly hash: string };
}) {
  useStore(run);
  const view = useRun(run);
  const { isLoading } = useLoading(() => {
    view.playback.setUserTime(undefined);
    return run.open(visit.hash);
  }, visit);
  return (
    <RunScreen
      view={view}
      isLoading={isLoading}
      switches={<SafeguardSwitches run={run} />}
      comparison={<ReplayComparison run={run} />}
    >
      <ClusterForm spec={run.spec} />
      <ViewsNote />
      <EarlierRuns run={run} />
    </RunScreen>
  );
}

function EarlierRuns({ run }: { run: SimulatedRun }) {
  const { runs } = run.history;
  const shown = runs.findIndex(({ spec }) => isSameRun(spec, run.spec));
  if (runs.every((_, index) => index === shown)) return null;
  return (
    <>
      <h3>Earlier runs</h3>
      {runs.map(({ spec, atMs }, index) => (
        <Offer
          key={index}
          caption={`Run ${index + 1}`}
          effect={pluralize(spec.steps.length, "action") + (index === shown ? ", on screen" : "")}
          onClick={() => index === shown || location.assign(`#${writeLink(spec, atMs)}`)}
        />
      ))}
      {runs.length === maxKeptRuns && <p class="quiet">Only the last {maxKeptRuns} are kept.</p>}
    </>
  );
}
