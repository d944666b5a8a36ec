import { useState } from "preact/hooks";
import { type FailoverStory, findFailover } from "../../src/playground/failover-story.ts";
import { findLeasesAtRisk, suggestAction } from "../../src/playground/suggest-action.ts";
import { type Clause, tellPlayground } from "../../src/playground/tell-playground.ts";
import { Diagram } from "../drawing/diagram.tsx";
import { stalledLab } from "../runs/lab-api.ts";
import { LabNotices } from "../runs/lab-notices.tsx";
import type { LiveRun } from "../runs/live-run.ts";
import { RunPanel, RunProblem, ViewsNote } from "../runs/run-panel.tsx";
import { PastNotice } from "../runs/run-screen.tsx";
import { SafeguardStatus } from "../runs/safeguard-bar.tsx";
import type { RunView } from "../runs/use-run.ts";
import { RunTools } from "../screens/run-tools.tsx";
import { Screen } from "../screens/screen.tsx";
import { Stage } from "../screens/stage.tsx";
import { Timeline } from "../timeline/timeline.tsx";
import { Transport } from "../timeline/transport.tsx";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { useStoredFlag } from "../ui/use-stored-flag.ts";
import { FailoverStrip } from "./failover-strip.tsx";
import { DetourNotice, FirstStep } from "./first-step.tsx";
import { LabClock, LabControls } from "./lab-controls.tsx";

/** A live lab with one step to take. Its panel and its full timeline are one click away. */
export function Playground({ run, view }: { run: LiveRun; view: RunView }) {
  const { player, state, selected } = view;
  const { ttlMs } = run;
  const needsDetails = startsWithDetails(view);
  const [isPanelWanted, setPanelWanted] = useState(needsDetails);
  const [isFull, setFull] = useStoredFlag("leaderlab-full-timeline", needsDetails);
  const hasPanel =
    isPanelWanted || view.choice !== undefined || view.channel.selected !== undefined;
  const story = player.isStandalone ? undefined : findFailover(player, player.cursorMs);
  const headline = getHeadline(run, view, story);
  const closePanel = () => {
    document.querySelector<HTMLElement>('.cluster [aria-pressed="true"]')?.focus();
    setPanelWanted(false);
    view.release();
    view.channel.select(undefined);
  };
  const tools = <Tools run={run} onDetails={() => setPanelWanted(true)} />;
  const suggestion = suggestAction(state, findLeasesAtRisk(player.history, player.cursorMs, ttlMs));
  const step = { view, suggestion };
  const aside = player.isPast ? <PastNotice view={view} /> : <FirstStep {...step} />;
  return (
    <Screen name="Live" layout="run" title={headline.title} tools={tools}>
      <div class={classes("playground", hasPanel && "has-panel", isFull && "is-full")}>
        <Stage
          headline={headline}
          heading={headline.clauses && <Clauses clauses={headline.clauses} />}
          lesson={headline.lesson}
          spoken={view.spoken}
          isOffline={view.isOffline}
          aside={aside}
        >
          {run.canAct && run.snapshot && <LabNotices snapshot={run.snapshot} send={run.send} />}
          <DetourNotice {...step} />
          <SafeguardStatus run={run} />
          {!hasPanel && <RunProblem message={run.problem} />}
          <Diagram
            player={player}
            ttlMs={ttlMs}
            live={run.activity}
            steps={story?.steps}
            selected={hasPanel ? selected : undefined}
            onSelect={view.select}
            channel={view.channel}
            onAction={hasPanel ? view.onAction : undefined}
          />
          <History view={view} story={story} isFull={isFull} onToggle={() => setFull(!isFull)} />
          {!hasPanel && <ViewsNote />}
        </Stage>
        {hasPanel && (
          <RunPanel
            view={view}
            opening={
              <Button ref={reveal} onClick={closePanel}>
                Close details
              </Button>
            }
          >
            <LabControls run={run} selected={selected} />
          </RunPanel>
        )}
      </div>
    </Screen>
  );
}

function getHeadline(run: LiveRun, view: RunView, story: FailoverStory | undefined) {
  return tellPlayground({
    status: view.isOffline && run.isStalled ? { ...view.headline, ...stalledLab } : view.headline,
    state: view.state,
    story,
    ttlMs: run.ttlMs,
    isUntouched: view.player.actions.length === 0,
    isOffline: view.isOffline,
    lastAction: view.lastAction,
  });
}

/** Whether the panel starts open. Without a cluster, its payments and programs are all there is to control. */
function startsWithDetails({ player }: RunView): boolean {
  const { nodes, channels } = player.presentState;
  return nodes.length === 0 ? !player.isOffline : nodes.length === 1 && channels.length > 0;
}

interface HistoryProps {
  readonly view: RunView;
  readonly story: FailoverStory | undefined;
  readonly isFull: boolean;
  readonly onToggle: () => void;
}

/** The short or the full timeline, and the ways on from it. */
function History({ view, story, isFull, onToggle }: HistoryProps) {
  const { player, playback, headline, selected, run } = view;
  return (
    <div class="history">
      {isFull ? (
        <Timeline playback={playback} title={headline.title} selected={selected}>
          <Transport playback={playback} />
        </Timeline>
      ) : (
        <FailoverStrip player={player} story={story} ttlMs={run.ttlMs} />
      )}
      <p class="further">
        {!isFull && player.actions.length > 0 && <a href="#lessons">Take the 15-minute course</a>}
        <Button onClick={onToggle}>{isFull ? "Short" : "Full"} timeline</Button>
      </p>
    </div>
  );
}

/** In a narrow window the panel opens below the stage, where it could go unnoticed. */
const reveal = (element: Element | null) => void element?.scrollIntoView({ block: "nearest" });

/** The headline's clauses, each with the number that its step has in the diagram and the timeline. */
function Clauses({ clauses }: { clauses: readonly Clause[] }) {
  return clauses.map(({ text, step }) => (
    <span key={text} data-step={step}>
      {text}
    </span>
  ));
}

function Tools({ run, onDetails }: { run: LiveRun; onDetails: () => void }) {
  const more = (close: () => void) => (
    <>
      <Button
        onClick={() => {
          close();
          onDetails();
        }}
      >
        Details and events
      </Button>
      <LabClock run={run} />
    </>
  );
  return <RunTools player={run.player} ttlMs={run.ttlMs} hasQuiz more={more} />;
}
