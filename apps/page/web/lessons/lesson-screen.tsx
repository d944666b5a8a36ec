import { useState } from "preact/hooks";
import { corePath, lessonHash, topics } from "../../src/course/curriculum.ts";
import { answerOpeningPrompt, openingPrompt } from "../../src/lessons/opening-prompt.ts";
import { ClientCast } from "../../src/scene/client-cast.ts";
import { LoadingScreen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import type { Course } from "./course.ts";
import { type LessonPosition, LessonSession } from "./lesson-session.ts";
import { LessonStep } from "./lesson-steps.tsx";
import { StepScreen } from "./step-screen.tsx";
import { MovingBox, type Teaser } from "./teaser.tsx";

interface LessonScreenProps {
  readonly course: Course;
  readonly name: string;
  /** Opens the lesson at its verdict. */
  readonly showsAnswer: boolean;
  /** Starts playback at once. */
  readonly teaser: Teaser | undefined;
}

/** A lesson, in which the reader guesses, watches and then fixes the problem. */
export function LessonScreen({ course, name, showsAnswer, teaser }: LessonScreenProps) {
  const [session, setSession] = useState<LessonSession>();
  const { isLoading } = useLoading(async (signal) => {
    await course.load();
    signal.throwIfAborted();
    const lesson = course.lessonNamed(name);
    const stored: LessonPosition | null = history.state;
    const position = stored?.lesson === lesson.lesson ? stored : undefined;
    const isOpening = position?.isOpening ?? teaser !== undefined;
    const opened = new LessonSession(lesson, course, isOpening ? openingPrompt : undefined);
    // A link to a result must not use up the reader's one guess at a question of the core path.
    opened.isScored =
      position?.isScored ?? !(isOpening || (showsAnswer && corePath.includes(lesson.lesson)));
    const { scenario } = lesson;
    opened.player.showPlaceholder(scenario.startsNodes ? scenario : { ...scenario, nodes: 0 });
    if (!scenario.startsNodes) opened.player.setCast(new ClientCast([], []));
    // The question can be read while its run is being simulated.
    setSession(opened);
    const run = await course.firstRun(lesson);
    opened.begin(isOpening ? answerOpeningPrompt(run) : run);
    if (position !== undefined) await opened.resume(position);
    else if (teaser !== undefined) opened.watch(teaser.guess);
    else if (showsAnswer) opened.explain();
  });
  if (session === undefined) return <LoadingScreen name="Lessons" />;
  const { lesson, prompt, run } = session;
  return (
    <>
      <StepScreen
        name="Lessons"
        title={lesson.title}
        session={session}
        isLoading={isLoading}
        link={lessonHash(lesson.lesson)}
        question={run && { prompt, run, text: lesson.text }}
      >
        {() => (
          <>
            <LessonHeader session={session} />
            <LessonStep session={session} />
          </>
        )}
      </StepScreen>
      {!isLoading &&
        teaser?.boxes.map((box, index) => (
          <MovingBox key={box} from={box} node={`lnd-${index + 1}`} />
        ))}
    </>
  );
}

function LessonHeader({ session: { lesson, phase, course } }: { session: LessonSession }) {
  const siblings = course.lessonsOn(lesson.topic);
  const breadcrumb = corePath.includes(lesson.lesson)
    ? `Core path, question ${corePath.indexOf(lesson.lesson)} of ${corePath.length - 1}`
    : `${topics[lesson.topic].title}, ${siblings.indexOf(lesson) + 1} of ${siblings.length}`;
  return (
    <div class="step-header">
      <a href="#lessons">← Lessons</a>
      <span class="quiet">{phase === "solved" ? `${breadcrumb} ✓` : breadcrumb}</span>
      <h2 class="lesson-title">{lesson.title}</h2>
    </div>
  );
}
