import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Diagram } from "../drawing/diagram.tsx";
import type { DiagramControls } from "../drawing/diagram-controls.ts";
import { headlineAtCursor } from "../player/headline-at-cursor.ts";
import { usePage } from "../screens/page-context.ts";
import { RunTools, type SharedRun } from "../screens/run-tools.tsx";
import { Screen } from "../screens/screen.tsx";
import { Stage } from "../screens/stage.tsx";
import { useSelection } from "../screens/use-selection.ts";
import { Timeline } from "../timeline/timeline.tsx";
import { Transport } from "../timeline/transport.tsx";
import { type Playback, usePlayback } from "../timeline/use-playback.ts";
import { useStore } from "../ui/store.ts";
import { useWindowSize } from "../ui/use-size.ts";
import { SubjectContext } from "./prose.tsx";
import type { QuestionSession } from "./question-session.ts";
import { StepContext } from "./step-context.ts";

interface StepScreenProps extends Pick<SharedRun, "link" | "question"> {
  readonly name: string;
  readonly title: string;
  readonly session: QuestionSession;
  readonly isLoading?: boolean;
  /** Renders the header and the current step, whenever the session or its player changes. */
  readonly children: () => ComponentChildren;
}

/** The screen of a lesson or a single question: its steps beside its run, or alone on a phone. */
export function StepScreen({ session, link, question, children, ...screen }: StepScreenProps) {
  const { player, phase, time } = session;
  const ttlMs = session.displayedRun?.ttlMs ?? 60_000;
  useStore(session);
  const playback = usePlayback(player, {
    ttlMs,
    time,
    onFrame: () => session.tick(),
    onToggle: () => session.toggle(),
    onStep: session.isNarrating ? (direction) => session.step(direction) : undefined,
  });
  const { isPresenting } = usePage();
  const isPhone = useWindowSize().width <= 860;
  const layout = isPhone ? "phone" : isPresenting ? "strip" : "panel";
  const [narrationSlot, setNarrationSlot] = useState<HTMLElement | null>(null);
  const diagram = isPhone && (
    <div class="small-mechanism">
      <SessionDiagram session={session} ttlMs={ttlMs} />
    </div>
  );
  const steps = (
    <StepContext value={{ layout, phase, narrationSlot, diagram }}>
      <SubjectContext value={player.cast === undefined ? "lnd" : "etcd"}>
        {children()}
      </SubjectContext>
    </StepContext>
  );
  const tools = <RunTools player={player} ttlMs={ttlMs} link={link} question={question} />;
  return (
    <Screen {...screen} layout={isPhone ? "small-lesson" : "lesson"} tools={tools}>
      {isPhone ? (
        <main class="solo">{steps}</main>
      ) : (
        <aside class="panel" aria-label="Explanation">
          {steps}
        </aside>
      )}
      {!isPhone && (
        <SessionStage session={session} playback={playback} ttlMs={ttlMs}>
          <div ref={setNarrationSlot} data-part="narration" />
        </SessionStage>
      )}
    </Screen>
  );
}

interface SessionStageProps {
  readonly session: QuestionSession;
  readonly playback: Playback;
  readonly ttlMs: number;
  readonly children: ComponentChildren;
}

function SessionStage({ session, playback, ttlMs, children }: SessionStageProps) {
  const { player, phase, parts, result } = session;
  const { selected, select } = useSelection(player);
  const headline =
    result === undefined
      ? headlineAtCursor(player)
      : { title: result, detail: "", isProblem: false };
  const isGuessing = phase === "guess";
  const choose = (node: string) => {
    select(node);
    if (isGuessing && session.prompt.choices.includes(node)) session.watch(node);
  };
  return (
    <Stage headline={headline} aside={children}>
      <SessionDiagram
        session={session}
        ttlMs={ttlMs}
        {...(parts === undefined && { selected, onSelect: choose })}
      />
      <Timeline
        playback={playback}
        title={headline.title}
        selected={selected}
        markers={session.markers}
        parts={parts}
        isGuessing={isGuessing}
        guessMs={session.guessMarkerMs}
        onPoint={session.isPickingTime ? (atMs) => session.mark(atMs) : undefined}
      >
        <Transport
          playback={playback}
          stop={session.isNarrating ? "moment" : "event"}
          since={session.displayedRun?.explanation && "from the question"}
          position={phase === "watch" ? session.playback?.describePosition() : undefined}
        />
      </Timeline>
    </Stage>
  );
}

function SessionDiagram({
  session,
  ...props
}: DiagramControls & Pick<SessionStageProps, "session" | "ttlMs">) {
  const { player, shows, parts, displayedRun, phase, moment } = session;
  return (
    <Diagram
      {...props}
      player={player}
      parts={parts}
      shows={shows}
      isAtMoment={moment !== undefined}
      isGuessing={phase === "guess"}
      probeCommand={displayedRun?.probe?.command}
      labels={displayedRun?.labels}
    />
  );
}
