import { formatTime } from "../../src/view/format-time.ts";
import { Button } from "../ui/button.tsx";
import type { QuestionSession } from "./question-session.ts";

/**
 * The list of moments, with times relative to the question. Clicking one jumps to it. Those that the
 * reader has not seen have no title, because it would give the answer away.
 */
export function MomentList({ session: { playback, stopMs } }: { session: QuestionSession }) {
  if (playback === undefined) return null;
  const { moments, reached, latest } = playback;
  return (
    <ol class="moments" aria-label="What happened">
      {moments.map(({ beganMs, title }, index) => {
        const number = <span class="number">{index + 1}</span>;
        if (index >= reached.length)
          return (
            <li key={title} class="upcoming">
              {number}
              <span>Still to come</span>
            </li>
          );
        const offsetMs = Math.round((beganMs - stopMs) / 100) * 100;
        const time = offsetMs === 0 ? "0 s" : formatTime(offsetMs, 0).replace(".0 s", " s");
        return (
          <li key={title}>
            <Button
              aria-current={index === latest ? "step" : undefined}
              onClick={() => playback.jumpTo(index)}
            >
              {number}
              <span>{`${time}: ${title}`}</span>
            </Button>
          </li>
        );
      })}
    </ol>
  );
}
