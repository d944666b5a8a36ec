import {
  basicsLesson,
  corePath,
  coreQuestions,
  describeScore,
  lessonHash,
  nextOnPath,
  type Score,
} from "../../src/course/curriculum.ts";
import { sitePreview } from "../../src/course/share-pages.ts";
import { LoadingScreen, Screen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import { useShortcuts } from "../screens/use-shortcuts.ts";
import { classes } from "../ui/classes.ts";
import type { Course } from "./course.ts";
import type { LessonProgress } from "./lesson-progress.ts";
import { Recap } from "./recap.tsx";
import { ScoreCard } from "./score-card.tsx";
import { LessonList, TopicList } from "./topic-list.tsx";

/** With a minute for lesson 0, the core path comes to the length that its name promises. */
const minutesPerQuestion = 2.3;

interface CourseProps {
  readonly course: Course;
  /** The score in a link that a friend has shared. */
  readonly friendsScore: Score | undefined;
}

/** The course's home: the core path or its recap, and the topics. */
export function CourseScreen({ course, friendsScore }: CourseProps) {
  const { isLoading } = useLoading(() => course.load());
  if (isLoading) return <LoadingScreen name="Lessons" />;
  const { score, due } = course.progress;
  const dueLessons = course.lessons.filter(({ lesson }) => due.has(lesson));
  return (
    <Screen name="Lessons" layout="list" title={sitePreview.title}>
      <main class="solo">
        <div class={classes("course", score && "complete")}>
          <CourseHeader course={course} friendsScore={friendsScore} />
          <div>
            {dueLessons.length > 0 && (
              <section class="review" aria-label="Time to review">
                <h2>
                  Time to review <small class="quiet">You missed these a week or more ago.</small>
                </h2>
                <LessonList lessons={dueLessons} finished={new Set()} />
              </section>
            )}
            {score ? (
              <Recap course={course} score={score} />
            ) : (
              <ol class="path" aria-label="Core path">
                {corePath.map((name) => (
                  <PathStop key={name} course={course} name={name} />
                ))}
              </ol>
            )}
          </div>
          {score && <ScoreCard score={score} />}
          <TopicList course={course} />
        </div>
      </main>
    </Screen>
  );
}

function CourseHeader({ course, friendsScore }: CourseProps) {
  const { finished } = course.progress;
  const next = nextOnPath(finished);
  useShortcuts({ N: () => next && location.assign(`#${lessonHash(next)}`) });
  const doneCount = corePath.filter((name) => finished.has(name)).length;
  const questionsLeft = coreQuestions.filter(({ lesson }) => !finished.has(lesson)).length;
  const minutes =
    Math.round(questionsLeft * minutesPerQuestion) + Number(next === basicsLesson.lesson);
  return (
    <header>
      <div>
        {friendsScore && (
          <p class="takeaway friend">A friend got {describeScore(friendsScore)}. Your turn.</p>
        )}
        <h1>{sitePreview.title}</h1>
        <p class="quiet">{describePath(course.progress)}</p>
      </div>
      {next && (
        <p class="ways">
          <span class="quiet">
            <strong>{`${doneCount} of ${corePath.length} done`}</strong> about {minutes} minutes
            left
          </span>
          <a class="next" href={`#${lessonHash(next)}`}>
            {doneCount === 0 ? "Start" : "Continue"}: {course.titleOf(next)}
          </a>
        </p>
      )}
    </header>
  );
}

function describePath({ score, formerScore }: LessonProgress): string {
  if (score) return "Your shop's week in review: what went wrong, and what to do about it.";
  if (formerScore)
    return `You got ${describeScore(formerScore)} on the earlier core path. It now has new questions.`;
  return "Your shop's three payment servers have a bad week. Guess what happens, then watch why.";
}

function PathStop({ course, name }: { course: Course; name: string }) {
  const { finished, firstGuesses } = course.progress;
  // The stop names the day and not the concept, which would hint at the answer.
  const day = coreQuestions.find(({ lesson }) => lesson === name)?.day;
  const isDone = finished.has(name);
  const isNext = name === nextOnPath(finished);
  const guess = firstGuesses.get(name);
  const pending = isNext ? "Up next" : `About ${day ? Math.round(minutesPerQuestion) : 1} min`;
  return (
    <li class={classes(isDone && "done")}>
      <a href={`#${lessonHash(name)}`} aria-current={isNext ? "step" : undefined}>
        <span class="quiet">{day ?? "The basics"}</span>
        <strong>{course.titleOf(name)}</strong>
        {guess === true && <span class="right">✓ You guessed right</span>}
        {guess === false && <span class="wrong">✕ This one surprised you</span>}
        {typeof guess !== "boolean" && <span class="quiet">{isDone ? "Done" : pending}</span>}
      </a>
    </li>
  );
}
