import { isSimulationOptimistic, type TimingSettings, timingCaveats } from "@leaderlab/lnd-timing";
import { useMemo } from "preact/hooks";
import { formatFigure } from "../../src/view/harm.ts";
import { type RunLink, writeClusterLink } from "../../src/your-cluster/cluster-link.ts";
import type { RecordedRun } from "../../src/your-cluster/record-run.ts";
import { Diagram } from "../drawing/diagram.tsx";
import { Player } from "../player/player.ts";
import { RecordingScreen } from "../runs/file-screen.tsx";
import { usePage } from "../screens/page-context.ts";
import { LoadingScreen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import { HarmBars } from "../ui/harm-bars.tsx";

/** One run of the user's cluster in the player. */
export function RecordedRunScreen({ link }: { link: RunLink }) {
  const { simulation } = usePage();
  const name = "A run of your cluster";
  const { value: source } = useLoading(async () => {
    const run = await simulation.request("clusterRun", { link });
    const player = openAtWorstMoment(run);
    return { name, player, ttlMs: run.ttlMs, problem: "", link: writeClusterLink(link) };
  });
  return source ? <RecordingScreen run={source} /> : <LoadingScreen name={name} />;
}

interface WorstRunProps {
  readonly link: RunLink;
  readonly run: RecordedRun;
  readonly settings: TimingSettings;
}

/** The worst run, drawn at its worst moment, and what the watchdog makes of it. */
export function WorstRun({ link, run, settings }: WorstRunProps) {
  const player = useMemo(() => openAtWorstMoment(run), [run]);
  const fault = link.broke === "cut" ? "partitioned from etcd" : "frozen";
  const { harm, guardedHarm } = run;
  return (
    <section class="answer" data-part="worst-run">
      <h2>The worst simulated run</h2>
      <p>
        lnd-1 was {fault} for {link.seconds} s.{" "}
        {!guardedHarm && `Split brain: ${formatFigure(harm.splitBrain)}. `}
        <a href={`#${writeClusterLink(link)}`}>Play this run</a>
      </p>
      {guardedHarm && (
        <HarmBars labels={["your settings", "with the watchdog"]} harms={[harm, guardedHarm]} />
      )}
      {isSimulationOptimistic(settings) && <p class="quiet">{timingCaveats.simulation}</p>}
      <Diagram player={player} ttlMs={run.ttlMs} selected="" />
    </section>
  );
}

function openAtWorstMoment(run: RecordedRun): Player {
  const player = new Player();
  player.open(run, run.nowMs);
  player.recordedMs = run.nowMs;
  player.seek(run.worstMomentMs);
  return player;
}
