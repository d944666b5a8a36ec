import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { lessonHash } from "../../src/course/curriculum.ts";
import type { Headline } from "../../src/view/headline.ts";
import { classes } from "../ui/classes.ts";
import { afterFrames } from "../ui/frames.ts";
import { isSavedPage } from "./save.ts";

/** The minimum interval between screen reader announcements. */
const throttleMs = 5000;

export interface HeadlineBarProps {
  readonly headline: Headline;
  /** The headline's title with markup. */
  readonly heading?: ComponentChildren;
  /** What screen readers hear. Default: the title. */
  readonly spoken?: string | undefined;
  /** The lesson to link to. */
  readonly lesson?: string | undefined;
  readonly children?: ComponentChildren;
}

/** The sentence at the top of a screen, with its children beside it. */
export function HeadlineBar({ headline, heading, spoken, lesson, children }: HeadlineBarProps) {
  return (
    <div class={classes("headline", headline.isProblem && "bad")}>
      <div data-part="headline">
        <h1 data-part="title">{heading ?? headline.title}</h1>{" "}
        <p data-part="more">
          {headline.detail}
          {lesson && !isSavedPage && (
            <>
              {" "}
              <a href={`#${lessonHash(lesson)}`}>See the lesson</a>
            </>
          )}
        </p>
      </div>
      <Announcer sentence={spoken ?? headline.title} />
      {children}
    </div>
  );
}

/** Of several sentences in quick succession, only the first and the last are announced. */
function Announcer({ sentence }: { sentence: string }) {
  const [last, setLast] = useState({ sentence: "", atMs: -throttleMs });
  useEffect(() => {
    if (sentence === last.sentence) return undefined;
    return afterFrames(last.atMs + throttleMs - performance.now(), () =>
      setLast({ sentence, atMs: performance.now() }),
    );
  }, [sentence, last]);
  return (
    <p class="unseen" aria-live="polite" data-part="spoken">
      <span key={last.sentence}>{last.sentence}</span>
    </p>
  );
}
