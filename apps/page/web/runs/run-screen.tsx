import { type ComponentChildren, createPortal } from "preact";
import { useState } from "preact/hooks";
import { introduceCluster } from "../../src/playground/tell-playground.ts";
import { describeInterventions } from "../../src/view/safeguards.ts";
import { Diagram } from "../drawing/diagram.tsx";
import type { Player } from "../player/player.ts";
import { RunTools } from "../screens/run-tools.tsx";
import { Screen } from "../screens/screen.tsx";
import { Stage } from "../screens/stage.tsx";
import { Timeline } from "../timeline/timeline.tsx";
import { Transport } from "../timeline/transport.tsx";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { useWindowSize } from "../ui/use-size.ts";
import { FaultButtons } from "./fault-buttons.tsx";
import { RunPanel } from "./run-panel.tsx";
import type { RunView } from "./use-run.ts";

interface RunScreenProps {
  readonly view: RunView;
  readonly isLoading?: boolean;
  /** Controls that stay in sight: in the panel, or on the stage if the panel is below it. */
  readonly switches?: ComponentChildren;
  /** How this run compares with the one before it. */
  readonly comparison?: ComponentChildren;
  /** The panel's controls that are specific to the run's source. */
  readonly children?: ComponentChildren;
}

/** A simulated or recorded run: the panel, the diagram and the full timeline. */
export function RunScreen({ view, isLoading, switches, comparison, children }: RunScreenProps) {
  const { run, player, playback, headline, selected, onAction } = view;
  const { ttlMs } = run;
  const isWide = useWindowSize().width >= 1100;
  const interventions = describeInterventions(view.state);
  const detail = `${interventions} ${headline.detail}`.trim();
  const tools = (
    <RunTools player={player} ttlMs={ttlMs} link={run.link} simulateTo={run.simulateTo} hasQuiz />
  );
  return (
    <Screen name={run.name} layout="run" title={headline.title} isLoading={isLoading} tools={tools}>
      <RunPanel
        view={view}
        opening={
          <>
            <Introduction player={player} />
            {isWide && switches}
          </>
        }
      >
        {children}
      </RunPanel>
      <Stage
        headline={{ ...headline, detail }}
        spoken={view.spoken ?? (interventions ? `${headline.title} ${interventions}` : undefined)}
        lesson={headline.lesson}
        aside={<PastNotice view={view} />}
      >
        {!isWide && switches}
        <div class="replay-comparison" aria-live="polite">
          {comparison}
        </div>
        <Diagram
          player={player}
          ttlMs={ttlMs}
          selected={selected}
          onSelect={view.select}
          channel={view.channel}
          onAction={onAction}
          onWrite={onAction && ((on) => onAction({ verb: "write", on }))}
        />
        <Timeline playback={playback} title={headline.title} selected={selected}>
          <Transport playback={playback} hasSpeed>
            {onAction && <FaultSheet view={view} />}
          </Transport>
        </Timeline>
      </Stage>
    </Screen>
  );
}

/** Says that the cursor is behind the present, and offers the way back. */
export function PastNotice({ view: { player, playback, run } }: { view: RunView }) {
  if (!player.isPast) return null;
  return (
    <p class="past" data-part="past">
      You're viewing the past{" "}
      <Button onClick={playback.toEnd}>
        {run.isLive ? "Go live" : "Jump to end"} <kbd>End</kbd>
      </Button>
    </p>
  );
}

function Introduction({ player: { presentState: state } }: { player: Player }) {
  if (state.nodes.length < 2) return null;
  if (state.channels.length > 0)
    return <h2>The channels belong to the wallet, so any leader can use them.</h2>;
  const { title, detail } = introduceCluster(state.nodes.length);
  return (
    <>
      <h2>{title}</h2>
      <p class="quiet">{detail}</p>
    </>
  );
}

/** Brings the panel's actions within a thumb's reach on a phone. */
function FaultSheet({ view }: { view: RunView }) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  const sheet = (
    <Dialog class="sheet" data-part="sheet" label="Break something" onClose={close}>
      <FaultButtons view={view} onDone={close} />
      <Button class="plain wide" onClick={close}>
        Close
      </Button>
    </Dialog>
  );
  return (
    <>
      <Button data-part="break" onClick={() => setOpen(true)}>
        Break …
      </Button>
      {isOpen && createPortal(sheet, document.body)}
    </>
  );
}
