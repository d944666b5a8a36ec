import { parseInlineSpans } from "../../src/lessons/lesson-text.ts";
import type { Moment } from "../../src/lessons/moments.ts";
import { formatTime } from "../../src/view/format-time.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { MomentPlayback } from "../player/moment-playback.ts";
import type { Narration } from "./step.ts";
import { drawSpans } from "./text-view.ts";

const sentenceSpans = ({ text, title }: Moment) => parseInlineSpans(text || title);
const plainSentence = (moment: Moment) =>
  sentenceSpans(moment)
    .map(({ text }) => text)
    .join("");

/** Draws a moment's sentence. */
export function drawSentence(moment: Moment): readonly PageChild[] {
  return drawSpans(sentenceSpans(moment));
}

/** Returns what the headline needs to know about the moments. */
export function narrate({ moments, current }: MomentPlayback): Narration {
  const sentences = moments.map(plainSentence);
  return {
    sentences,
    spoken:
      current === undefined
        ? ""
        : `Moment ${current + 1} of ${moments.length}: ${sentences[current]}`,
  };
}

/** Describes where playback is, such as `Paused` and `at moment 3 of 5`. */
export function describePosition(playback: MomentPlayback): readonly [string, string] {
  const { moments, current, destination, next } = playback;
  const name = (index: number) => `moment ${index + 1} of ${moments.length}`;
  if (destination !== undefined) return ["Playing", `to ${name(destination)}`];
  return ["Paused", current === undefined ? `before ${name(next)}` : `at ${name(current)}`];
}

/**
 * Draws the list of moments, with times relative to `stopMs`. Clicking one jumps to it. Those that
 * the reader has not seen have no title, because it would give the answer away.
 */
export function drawMoments(playback: MomentPlayback, stopMs: number): Element {
  const { moments, reached, latest } = playback;
  const items = moments.map(({ atMs, title }, index) => {
    const number = make("span", { class: "number" }, String(index + 1));
    if (index >= reached.length)
      return make("li", { class: "upcoming" }, number, make("span", {}, "Still to come"));
    const offsetMs = Math.round((atMs - stopMs) / 100) * 100;
    const time = offsetMs === 0 ? "0 s" : formatTime(offsetMs, 0).replace(".0 s", " s");
    const onclick = () => playback.jumpTo(index);
    return make(
      "li",
      {},
      make(
        "button",
        { type: "button", "aria-current": index === latest && "step", onclick },
        number,
        make("span", {}, `${time}: ${title}`),
      ),
    );
  });
  return make("ol", { class: "moments", "aria-label": "What happened" }, ...items);
}
