import { type ComponentChildren, Fragment } from "preact";
import { corePath, lessonHash, nextOnPath } from "../../src/course/curriculum.ts";
import { Button } from "../ui/button.tsx";
import { HarmBars } from "../ui/harm-bars.tsx";
import { ProbeTable, Takeaway, verdictSections, Why } from "./explanation.tsx";
import { PartsSoFar } from "./finished-cluster.tsx";
import type { LessonSession } from "./lesson-session.ts";
import { Prose, Unbroken } from "./prose.tsx";
import { QuestionStep } from "./question-steps.tsx";
import { SmallLanes } from "./small-lanes.tsx";
import { Step, type StepButton, StepDiagram } from "./step.tsx";
import { useStepLayout } from "./step-context.ts";
import { ChosenSettings, Goals, OwnSettings, TaskSettings } from "./task-form.tsx";

interface LessonStepProps {
  readonly session: LessonSession;
  /** The compact timeline for phones. */
  readonly lanes: ComponentChildren;
}

/** The current step of a lesson. */
export function LessonStep({ session }: { session: LessonSession }) {
  const { lesson, phase } = session;
  const lanes = <SmallLanes session={session} names={lesson.lanes} />;
  if (phase === "repair") return <RepairStep session={session} lanes={lanes} />;
  if (phase === "rerun") return <RerunStep session={session} lanes={lanes} />;
  if (phase === "solved") return <SolvedStep session={session} lanes={lanes} />;
  const fix = { caption: "Now fix it", onClick: () => session.goTo("repair") };
  const canSkip = phase === "reveal" && corePath.includes(lesson.lesson);
  return (
    <QuestionStep
      session={session}
      lanes={lanes}
      takeaway={<Takeaway session={session} />}
      why={<Why session={session} />}
      onward={canSkip ? [fix, { ...nextLessonButton(session), caption: "Skip the fix" }] : [fix]}
    />
  );
}

/** Leads along the core path and then to its ending, or else through the lesson's topic. */
function nextLessonButton({ lesson, course }: LessonSession): StepButton {
  const isOnPath = corePath.includes(lesson.lesson);
  const siblings = course.lessonsOn(lesson.topic);
  const next = isOnPath
    ? nextOnPath(course.progress.finished, lesson.lesson)
    : siblings[siblings.indexOf(lesson) + 1]?.lesson;
  if (next === undefined) {
    return {
      caption: isOnPath && course.progress.score ? "See what to deploy" : "All lessons",
      onClick: () => location.assign("#lessons"),
    };
  }
  return {
    caption: "Next lesson:",
    detail: course.titleOf(next),
    onClick: () => location.assign(`#${lessonHash(next)}`),
  };
}

function RepairStep({ session, lanes }: LessonStepProps) {
  const { lesson, displayedRun, problem } = session;
  const hasRoom = useStepLayout() !== "strip";
  const hasTried = displayedRun !== session.run;
  const heading = (
    <>
      {hasTried && !session.isSolved && <strong class="wrong">Not yet. </strong>}
      <Unbroken text={lesson.task.ask} />
    </>
  );
  return (
    <Step
      heading={heading}
      next={{ caption: "Run again", onClick: () => session.rerun() }}
      others={[{ caption: "Show a solution", onClick: () => session.showSolution() }]}
    >
      {problem !== "" && (
        <p class="problem" role="alert">
          {problem}
        </p>
      )}
      <Goals results={displayedRun?.pass ?? []} />
      <TaskSettings session={session} />
      <StepDiagram />
      {hasRoom && (
        <>
          {hasTried && <RerunComparison session={session} />}
          {hasTried && lanes}
          <ProbeTable session={session} />
          <OwnSettings session={session} />
          <Button class="plain back" onClick={() => session.explain()}>
            ← Back to the explanation
          </Button>
        </>
      )}
    </Step>
  );
}

const rerunLabels = ["before", "after"] as const;

/** Compares the reader's run with the first, unless neither has downtime or split brain. */
function RerunComparison({ session: { lesson, run, displayedRun } }: { session: LessonSession }) {
  if (run === undefined || displayedRun === undefined || lesson.task.hidesBars) return null;
  const harms = [run.harm, displayedRun.harm] as const;
  if (harms.every(({ downtime, splitBrain }) => downtime.ms + splitBrain.ms === 0)) return null;
  return <HarmBars labels={rerunLabels} harms={harms} />;
}

function RerunStep({ session, lanes }: LessonStepProps) {
  const { isComputing, player } = session;
  const onClick = isComputing ? undefined : () => player.reveal();
  const progress = isComputing ? 0 : session.playbackProgress;
  return (
    <Step
      heading="Running it again with your settings."
      next={{ caption: "Running …", onClick, progress }}
      others={[{ caption: "Skip to the result", onClick }]}
    >
      {!isComputing && lanes}
    </Step>
  );
}

/** The final step. Advice and commands appear only here, because they give away the fix. */
function SolvedStep({ session, lanes }: LessonStepProps) {
  const { lesson, displayedRun, fix, cost } = session;
  // This text describes the lesson's own fix.
  const result = fix === "other" ? undefined : lesson.task.result;
  const isPhone = useStepLayout() === "phone";
  const isOnPath = corePath.includes(lesson.lesson);
  const changes = (
    <>
      <ChosenSettings session={session} />
      <RerunComparison session={session} />
    </>
  );
  return (
    <Step
      heading={
        <>
          <strong class="right">Solved.</strong> {isPhone && result && <Unbroken text={result} />}
        </>
      }
      next={nextLessonButton(session)}
      others={[{ caption: "Try other settings", onClick: () => session.goTo("repair") }]}
    >
      {!isPhone && changes}
      <Goals results={displayedRun?.pass ?? []} />
      <StepDiagram />
      {isPhone && changes}
      {cost && (
        <p class="problem cost">
          <strong>Trade-off: </strong>
          <Unbroken text={cost} />
        </p>
      )}
      {isOnPath && fix === "exact" && <PartsSoFar lesson={lesson.lesson} />}
      {lanes}
      {!isOnPath && (
        <div class="takeaway">
          <p class="idea">
            <Unbroken text={lesson.idea} />
          </p>
        </div>
      )}
      <Advice session={session} isFolded={isOnPath} />
    </Step>
  );
}

/** The text after the fix. The core path folds it, because it uses terms of later lessons. */
function Advice({ session, isFolded }: { session: LessonSession; isFolded: boolean }) {
  const layout = useStepLayout();
  if (layout === "strip") return null;
  const Heading = layout === "phone" ? "h2" : "h3";
  return session.text.sections
    .filter(({ title }) => !verdictSections.includes(title))
    .map(({ title, blocks }) =>
      isFolded ? (
        <details key={title} class="advice">
          <summary>{title}</summary>
          <Prose blocks={blocks} />
        </details>
      ) : (
        <Fragment key={title}>
          <Heading class="section">{title}</Heading>
          <Prose blocks={blocks} />
        </Fragment>
      ),
    );
}
