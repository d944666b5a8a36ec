import { useLayoutEffect } from "preact/hooks";
import type { RaceFinding, RaceReport } from "../../src/scene/race-report.ts";
import { Diagram } from "../drawing/diagram.tsx";
import { headlineAtCursor } from "../player/headline-at-cursor.ts";
import type { Player } from "../player/player.ts";
import { RunTools } from "../screens/run-tools.tsx";
import { Screen } from "../screens/screen.tsx";
import { Stage } from "../screens/stage.tsx";
import { useSelection } from "../screens/use-selection.ts";
import { Timeline } from "../timeline/timeline.tsx";
import { Transport } from "../timeline/transport.tsx";
import { usePlayback } from "../timeline/use-playback.ts";
import { RaceOverview } from "./race-overview.tsx";
import { CopyOutput, RaceFaults, RaceReproduction, RaceSummary } from "./race-panel.tsx";

/** Of a long finding only the start is shown, which is where its cause is. */
const maxFindingMs = 4000;

/** The replay of a race. It opens at the first finding, and lists every fault with its effect. */
export function RaceReplay({ player, report }: { player: Player; report: RaceReport }) {
  const { faults, findings } = report;
  const ttlMs = report.ttlMs ?? 0;
  const playback = usePlayback(player, {
    ttlMs,
    time: { fromMs: 0, toMs: Math.max(1000, report.toMs) },
  });
  const { selected, select } = useSelection(player);
  const show = (atMs: number, fromMs: number, toMs: number, marginMs: number) => {
    playback.setUserTime({ fromMs: Math.max(0, fromMs - marginMs), toMs: toMs + marginMs });
    player.jump(atMs);
  };
  const showFinding = ({ fromMs, toMs, fault }: RaceFinding) => {
    const endMs = Math.min(toMs, fromMs + maxFindingMs);
    const startMs = faults[fault ?? -1]?.fromMs ?? fromMs;
    show((fromMs + endMs) / 2, startMs, endMs, Math.max(500, (endMs - startMs) * 0.15));
  };
  const showFault = (index: number) => {
    const finding = findings.find(({ fault }) => fault === index);
    const fromMs = faults[index]?.fromMs ?? 0;
    if (finding !== undefined) showFinding(finding);
    else show(fromMs, fromMs, faults[index + 1]?.fromMs ?? report.toMs, 500);
  };
  useLayoutEffect(() => {
    const first = findings.find(({ isAccepted }) => !isAccepted);
    if (first === undefined) player.seek(report.toMs - 1);
    else showFinding(first);
  }, [report]);
  const hasBegun = ({ fromMs }: { fromMs: number }) => fromMs <= player.cursorMs;
  const current = faults.findLastIndex(hasBegun);
  const markers = faults.map(({ fromMs, title, status }, index) => ({
    number: index + 1,
    atMs: fromMs,
    title,
    isCurrent: index === current,
    isProblem: status === "failed",
  }));
  const headline = headlineAtCursor(player);
  const tools = <RunTools player={player} ttlMs={ttlMs} race={report} />;
  return (
    <Screen name="Race replay" layout="race" title={headline.title} tools={tools}>
      <aside class="panel" aria-label="Explanation">
        <RaceSummary report={report} onShow={showFinding} />
        <RaceFaults report={report} current={current} onShow={showFault} />
        <RaceReproduction report={report} />
        <CopyOutput report={report} copy={selected} untilMs={player.cursorMs} />
      </aside>
      <Stage headline={headline}>
        <Diagram player={player} ttlMs={ttlMs} selected={selected} onSelect={select} />
        <Advice finding={findings.findLast(hasBegun) ?? findings[0]} />
        <Timeline playback={playback} title={headline.title} selected={selected} markers={markers}>
          <Transport playback={playback} since="into the run" />
          <RaceOverview playback={playback} report={report} />
        </Timeline>
      </Stage>
    </Screen>
  );
}

function Advice({ finding }: { finding: RaceFinding | undefined }) {
  if (finding?.advice === undefined) return null;
  return (
    <div class="problem explanation">
      <p>
        <strong>Likely cause</strong>
        {finding.advice.likelyCause}
      </p>
      <p>
        <strong>Usual fix</strong>
        {finding.advice.usualFix}
      </p>
    </div>
  );
}
