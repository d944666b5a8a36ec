import {
  type ComparedFact,
  type ComparisonReport,
  describeFirstDifference,
  summarizeComparison,
} from "@leaderlab/experiments/comparison";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { usePage } from "../screens/page-context.ts";
import { RunTools } from "../screens/run-tools.tsx";
import { Screen } from "../screens/screen.tsx";
import { Stage } from "../screens/stage.tsx";
import { useSelection } from "../screens/use-selection.ts";
import { Timeline } from "../timeline/timeline.tsx";
import { Transport } from "../timeline/transport.tsx";
import { usePlayback } from "../timeline/use-playback.ts";
import { Button } from "../ui/button.tsx";
import { useWindowSize } from "../ui/use-size.ts";
import { ComparisonPanel } from "./comparison-panel.tsx";
import { capitalize, FactTable } from "./fact-table.tsx";
import { openComparison } from "./open-comparison.ts";

/** A real run next to its prediction, opened at the first difference. `lesson` links to it. */
export function ComparisonReplay(props: { report: ComparisonReport; lesson: string | undefined }) {
  const { report, lesson } = props;
  const comparison = useMemo(() => openComparison(report), [report]);
  const { player, time, stops, predicted, real, difference, getTime } = comparison;
  const { ttlMs } = report.scenario;
  const playback = usePlayback(player, { ttlMs, time, stops });
  const { selected, select } = useSelection(player);
  const { width, height } = useWindowSize();
  const isCompact = usePage().isPresenting || width <= 640 || height < 800;
  const [showsAllLanes, setShowsAllLanes] = useState(false);
  const show = (moment: ComparedFact | undefined) => {
    const [node] = /^lnd-\d+/.exec(moment?.name ?? "") ?? [];
    player.jump(getTime(moment));
    if (node !== undefined) select(node);
  };
  useLayoutEffect(() => show(difference), [comparison]);

  const keyLanes = comparison.keyLanes[width <= 640 ? "differing" : "changed"];
  const canHideLanes = isCompact && real.lanes.some(({ name }) => !keyLanes.has(name));
  const bands = [predicted, real].map((run) =>
    isCompact && !showsAllLanes
      ? { ...run, lanes: run.lanes.filter(({ name }) => keyLanes.has(name)) }
      : run,
  );
  const [doubt] = report.missing;
  const title = summarizeComparison(report);
  const detail = capitalize(doubt ? `${doubt}.` : (describeFirstDifference(report) ?? ""));
  const isAtDifference = difference !== undefined && player.cursorMs === getTime(difference);
  const since = `${player.cursorMs < comparison.originMs ? "before" : "after"} the ${report.alignedAt}${isAtDifference ? ": the first difference" : ""}`;
  const tools = <RunTools player={player} ttlMs={ttlMs} comparison={report} />;
  return (
    <Screen name="Comparison" layout="comparison" title={title} tools={tools}>
      <ComparisonPanel comparison={comparison} lesson={lesson} selected={selected} onShow={show} />
      <Stage headline={{ title, detail, isProblem: report.verdict === "fail" }}>
        <FactTable report={report} isCompact={isCompact} />
        <Timeline playback={playback} title={title} selected={selected} bands={bands}>
          <Transport playback={playback} since={since} hasSpeed />
          <p class="alignment quiet">
            Both runs are aligned at the {report.alignedAt}.
            {canHideLanes && (
              <Button
                aria-expanded={showsAllLanes}
                onClick={() => setShowsAllLanes(!showsAllLanes)}
              >
                Show {showsAllLanes ? "fewer" : "all"} lanes
              </Button>
            )}
          </p>
        </Timeline>
      </Stage>
    </Screen>
  );
}
