import type { TextBlock } from "../../src/lessons/lesson-text.ts";
import { formatTime } from "../../src/view/format-time.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { QuestionSession } from "./question-session.ts";

/** Draws a lesson's paragraphs and code blocks. */
export function drawText(blocks: readonly TextBlock[]): readonly Element[] {
  return blocks.map((block) =>
    block.kind === "commands"
      ? make("pre", {}, make("code", {}, block.text))
      : make(
          "p",
          {},
          ...block.spans.map(({ kind, text }) => (kind === "text" ? text : make(kind, {}, text))),
        ),
  );
}

/** Draws the numbered moments that playback has reached. Clicking one jumps to it. */
export function drawMoments({ run, markers = [], player, stopMs }: QuestionSession): PageChild {
  const items = markers.map(({ number, atMs, title, isCurrent }) => {
    const jump = () => {
      player.setPlaying(false);
      player.seek(atMs);
    };
    const offsetMs = Math.round((atMs - stopMs) / 100) * 100;
    const time = offsetMs === 0 ? "0 s" : formatTime(offsetMs, 0);
    const text = run?.explanation?.moments[number - 1]?.text;
    return make(
      "li",
      { class: isCurrent && "current" },
      make(
        "button",
        { type: "button", "aria-current": isCurrent && "step", onclick: jump },
        make("span", { class: "number" }, String(number)),
        make("span", {}, `${time}: ${title}`),
      ),
      text ? make("p", {}, text) : undefined,
    );
  });
  return (
    items.length > 0 && make("ol", { class: "moments", "aria-label": "What happened" }, ...items)
  );
}
