import { basicsLesson, lessonHash, topics } from "../../src/course/curriculum.ts";
import { glossary } from "../../src/course/glossary.ts";
import type { Lesson } from "../../src/lessons/lesson.ts";
import { Fact } from "../ui/fact.tsx";
import { useWindowSize } from "../ui/use-size.ts";
import type { Course } from "./course.ts";

/** All lessons by topic, followed by the other ways to go on and the glossary. */
export function TopicList({ course }: { course: Course }) {
  const { finished } = course.progress;
  const isWide = useWindowSize().width > 860;
  return (
    <div class="deeper">
      <h2>
        Go deeper, by topic{" "}
        <small class="quiet">
          {course.lessons.length} lessons, in any order. Each ends with a fix for you to find.
        </small>
      </h2>
      <div class="topics">
        {Object.entries(topics).map(([name, { title, summary }]) => {
          const lessons = course.lessonsOn(name);
          const doneCount = lessons.filter(({ lesson }) => finished.has(lesson)).length;
          return (
            <details key={name} class="topic" open={isWide}>
              <summary>
                <h3>{title}</h3>
                <span>{`${doneCount} of ${lessons.length}`}</span>
                <span>{summary}</span>
              </summary>
              <LessonList lessons={lessons} finished={finished} />
            </details>
          );
        })}
      </div>
      <div>
        <p class="ways">
          <a href={`#${lessonHash(basicsLesson.lesson)}`}>Read the basics</a>
          <a href="#seed=1">Break a cluster yourself</a>
          <a href="#cluster">Try your own cluster</a>
        </p>
        <details class="glossary">
          <summary>Glossary</summary>
          <dl>
            {glossary.map(({ name, definition }) => (
              <Fact key={name} name={name}>
                {definition}
              </Fact>
            ))}
          </dl>
        </details>
      </div>
    </div>
  );
}

export function LessonList(props: { lessons: readonly Lesson[]; finished: ReadonlySet<string> }) {
  return (
    <ul class="lesson-list">
      {props.lessons.map(({ lesson, title, evidence }) => (
        <li key={lesson}>
          <a href={`#${lessonHash(lesson)}`} data-lesson={lesson}>
            {props.finished.has(lesson) ? (
              <span class="tick" role="img" aria-label="done">
                ✓
              </span>
            ) : (
              <span class="quiet" aria-hidden="true">
                ○
              </span>
            )}
            <span>
              {title} {evidence && <small>seen on real lnd</small>}
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}
