import { formatSeconds } from "@leaderlab/clock";
import type { ComponentChildren } from "preact";
import type { Moment } from "../../src/lessons/moments.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import type { MomentPlayback } from "../player/moment-playback.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Choices, hasChoices, TimeField } from "./guess-fields.tsx";
import { MomentList } from "./moment-list.tsx";
import { Prose, Sentence, Unbroken } from "./prose.tsx";
import type { QuestionSession } from "./question-session.ts";
import { Step, type StepButton, StepDiagram } from "./step.tsx";
import { type StepLayout, useStepLayout } from "./step-context.ts";

interface QuestionStepProps {
  readonly session: QuestionSession;
  /** The compact timeline for phones. */
  readonly lanes: ComponentChildren;
  /** Shown right below the verdict. */
  readonly takeaway?: ComponentChildren;
  /** Shown with the verdict, before the list of moments. */
  readonly why: ComponentChildren;
  /** The ways on from the verdict, starting with the primary one. */
  readonly onward: readonly [StepButton, ...StepButton[]];
}

/** The current step of a question: the guess, the playback or the verdict. */
export function QuestionStep(props: QuestionStepProps) {
  const { phase, playback } = props.session;
  if (phase === "guess") return <GuessStep {...props} />;
  if (phase !== "watch") return <VerdictStep {...props} />;
  return playback ? <MomentStep {...props} playback={playback} /> : <RunStep {...props} />;
}

function GuessStep({ session, lanes }: QuestionStepProps) {
  const { guess, prompt, text } = session;
  const layout = useStepLayout();
  const fields = hasChoices(session, layout) ? (
    <Choices session={session} />
  ) : (
    <>
      {lanes}
      <TimeField session={session} />
    </>
  );
  return (
    <Step
      heading={<Unbroken text={prompt.ask} />}
      next={{
        caption: "See what happens",
        onClick: guess === undefined ? undefined : () => session.watch(guess),
      }}
      others={[{ caption: "Skip the guess", onClick: () => session.watch(undefined) }]}
    >
      <Prose blocks={text.before} />
      {layout === "phone" ? (
        <div class="guess-area">
          <StepDiagram />
          {fields}
        </div>
      ) : (
        fields
      )}
    </Step>
  );
}

/** Leads from moment to moment. A phone pins only Continue and a way out, to leave the diagram room. */
function MomentStep(props: QuestionStepProps & { playback: MomentPlayback }) {
  const { session, playback } = props;
  const isPhone = useStepLayout() === "phone";
  const latest = playback.moments[playback.latest];
  const restart = { caption: "Start again", onClick: () => session.watch(session.guess) };
  const skip = { caption: "Skip to the answer", onClick: () => session.showAnswer() };
  return (
    <Step
      heading={latest ? <MomentSentence moment={latest} /> : "Watch what happens."}
      narration={playback}
      next={{ caption: "Continue", key: "Space", onClick: () => session.continue() }}
      others={isPhone ? [skip] : [restart, skip]}
    >
      {isPhone && <p class="quiet">{playback.describePosition().join(" ")}</p>}
      <Reminder {...props} />
      {isPhone && <Button onClick={restart.onClick}>{restart.caption}</Button>}
    </Step>
  );
}

/** Nearly every sentence names the two programs, so underlining them would clutter a headline. */
function MomentSentence({ moment }: { moment: Moment }) {
  return <Sentence text={moment.text || moment.title} known="etcd, lnd" />;
}

/** Plays a run that has no moments to wait at, or is still being simulated. */
function RunStep(props: QuestionStepProps) {
  const { session } = props;
  const { guess, run, player } = session;
  const layout = useStepLayout();
  return (
    <Step
      heading={guess === undefined ? "Watch what happens." : describeGuess(session, layout)}
      next={{
        caption: "Skip to the answer",
        onClick: run && (() => session.showAnswer()),
        progress: session.playbackProgress,
      }}
      others={[
        { caption: player.isPlaying ? "Pause" : "Play", onClick: run && (() => session.toggle()) },
      ]}
    >
      <Reminder {...props} />
    </Step>
  );
}

/** The verdict. While the reader revisits a moment, its sentence is the heading again. */
function VerdictStep(props: QuestionStepProps) {
  const { session, takeaway, lanes, why } = props;
  const { playback, moment } = session;
  const [next, ...others] = props.onward;
  const layout = useStepLayout();
  return (
    <Step
      heading={moment ? <MomentSentence moment={moment} /> : <Verdict session={session} />}
      narration={playback}
      lead={!moment && takeaway}
      next={next}
      others={[{ caption: "Watch again", onClick: () => session.watch(session.guess) }, ...others]}
    >
      {!playback && takeaway}
      {layout === "strip" ? (
        <Reminder {...props} />
      ) : (
        <>
          <Asked session={session} />
          {why}
          {lanes}
          <MomentList session={session} />
        </>
      )}
    </Step>
  );
}

function Asked({ session }: { session: QuestionSession }) {
  return (
    <p class="quiet">
      <Unbroken text={session.prompt.ask} />
    </p>
  );
}

/** What stays on display after the guess: the question, the guess and the moments. */
function Reminder({ session, lanes }: QuestionStepProps) {
  const { guess, playback, text } = session;
  if (useStepLayout() === "strip") {
    // Without moments, the introduction stays, so that the layout below does not shift.
    return (
      <>
        {playback ? <Asked session={session} /> : <Prose blocks={text.before} />}
        {hasChoices(session, "strip") && <Choices session={session} />}
      </>
    );
  }
  const label = typeof guess === "number" ? formatSeconds(guess) : guess;
  return (
    <>
      {lanes}
      <Asked session={session} />
      {playback && label && (
        <div>
          Your guess: <strong>{label}</strong>
        </div>
      )}
      <MomentList session={session} />
    </>
  );
}

function describeGuess({ guess = "", prompt }: QuestionSession, layout: StepLayout): string {
  if (typeof guess === "number") return `You guessed ${formatSeconds(guess)}.`;
  return layout === "strip"
    ? `You guessed answer ${prompt.choices.indexOf(guess) + 1}.`
    : `You guessed “${guess}”.`;
}

function Verdict({ session }: { session: QuestionSession }) {
  const { guess, run, isCorrect } = session;
  const layout = useStepLayout();
  const answer = run?.answer;
  const isTime = typeof answer === "number";
  const answerText = isTime ? `It took ${formatDuration(answer)}.` : `The answer: ${answer}.`;
  const praise =
    isTime && Math.abs(Number(guess) - answer) > answer / 10 ? "Right, roughly" : "Right";
  const correctText = isTime ? `${praise}: it took ${formatDuration(answer)}.` : "Right.";
  return (
    <>
      {guess !== undefined && <Unbroken text={`${describeGuess(session, layout)} `} />}
      <strong
        class={isCorrect ? "right" : classes(guess !== undefined && "wrong")}
        data-part="result"
      >
        <Unbroken text={isCorrect ? correctText : answerText} />
      </strong>
    </>
  );
}
