import { coreQuestions, lessonHash, type Score } from "../../src/course/curriculum.ts";
import type { Course } from "./course.ts";

/** The week of the core path in review: each incident with its cause and what to do. */
export function Recap({ course, score }: { course: Course; score: Score }) {
  return (
    <section class="recap" aria-label="Recap">
      <ol>
        {coreQuestions.map(({ lesson, day, concept, advice }, index) => {
          const { title, idea } = course.lessonNamed(lesson);
          const [symbol, tone, label] = score[index]
            ? ["✓", "right", "correct:"]
            : ["✕", "wrong", "missed:"];
          return (
            <li key={lesson}>
              <a class="incident-link" href={`#${lessonHash(lesson)}`}>
                <span class={tone} role="img" aria-label={label}>
                  {symbol}
                </span>
                <small class="quiet">{`${day}: ${concept.toLowerCase()}`}</small>
                <strong>{title}</strong>
              </a>
              <p>
                {idea} <strong>{advice}</strong>
              </p>
            </li>
          );
        })}
      </ol>
      <p>
        No timer rules out a late write. On Postgres, the fence refuses it:{" "}
        <a href="#lesson=frozen">{course.titleOf("frozen")}</a>.
      </p>
    </section>
  );
}
