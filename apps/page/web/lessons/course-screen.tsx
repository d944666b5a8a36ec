import { safeguardCaveat } from "@leaderlab/lnd-timing";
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
import { focusOnMount } from "../ui/focus-on-mount.ts";
import type { Course } from "./course.ts";
import { ScoreLine } from "./score-line.tsx";
import { LessonList, TopicList } from "./topic-list.tsx";
import { WhatToDeploy } from "./what-to-deploy.tsx";

/** With a minute for lesson 0, the core path comes to the length that its name promises. */
const minutesPerQuestion = 2.3;

interface CourseProps {
  readonly course: Course;
  /** The score in a link that a friend has shared. */
  readonly friendsScore: Score | undefined;
}

/** The course's home: the core path or the cluster that it built, and the topics. */
export function CourseScreen({ course, friendsScore }: CourseProps) {
  const { isLoading } = useLoading(() => course.load());
  if (isLoading) return <LoadingScreen name="Lessons" />;
  const { score, due } = course.progress;
  const dueLessons = course.lessons.filter(({ lesson }) => due.has(lesson));
  return (
    <Screen name="Lessons" layout="list" title={sitePreview.title}>
      <main class="solo">
        <div class="course">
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
              <div class="ending">
                <ScoreLine course={course} score={score} />
                <WhatToDeploy course={course} />
              </div>
            ) : (
              <ol class="path" aria-label="Core path">
                {corePath.map((name) => (
                  <PathStop key={name} course={course} name={name} />
                ))}
              </ol>
            )}
          </div>
          <TopicList course={course} />
        </div>
      </main>
    </Screen>
  );
}

function CourseHeader({ course, friendsScore }: CourseProps) {
  const { finished, score } = course.progress;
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
        {score ? <DeployHeading /> : <PathHeading formerScore={course.progress.formerScore} />}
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

function DeployHeading() {
  return (
    <>
      <h1 ref={focusOnMount} tabIndex={-1}>
        What to deploy
      </h1>
      <p>
        We have tested this cluster's parts on real lnd, except the Kubernetes images, but{" "}
        <strong>{safeguardCaveat}</strong>. Rehearse on a test network first.
      </p>
      <p>
        <strong>Should you run a cluster? Probably not.</strong> It resumes payments about a minute
        after you lose a machine, but adds more to run and new ways to lose a channel. Unless
        waiting for a repair would cost you more than that, keep one node that restarts
        automatically, with mirrored disks and backups.
      </p>
    </>
  );
}

function PathHeading({ formerScore }: { formerScore: Score | undefined }) {
  return (
    <>
      <h1>{sitePreview.title}</h1>
      <p class="quiet">
        {formerScore?.length
          ? `You got ${describeScore(formerScore)} on the earlier core path. It now builds one cluster, and ends with what to deploy.`
          : "Your shop's payment servers have a bad week. Fix one failure a day, and end with a cluster to deploy."}
      </p>
    </>
  );
}

function PathStop({ course, name }: { course: Course; name: string }) {
  const { finished, firstGuesses, toFix } = course.progress;
  // The stop names the day and not the part, which would hint at the answer.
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
        {toFix.includes(name) && <span class="quiet">Not fixed yet</span>}
      </a>
    </li>
  );
}
