import {
  coreQuestions,
  describeScore,
  formatScore,
  lessonHash,
  type Score,
} from "../../src/course/curriculum.ts";
import { shareLink, shareUrl } from "../dom/copy-link.ts";
import { make } from "../dom/elements.ts";

/** Draws the result of the core path, with a link to share it. */
export function drawScoreCard(score: Score): Element {
  const hash = `score=${formatScore(score)}`;
  const invitation = `How clusters fail: I got ${describeScore(score)}. Your turn.`;
  const missed = coreQuestions.filter((_, index) => !score[index]);
  const onclick = ({ target }: Event) => void shareLink(hash, invitation, target as Element);
  return make(
    "section",
    { class: "score-card", "aria-label": "Your score" },
    make("p", { class: "quiet" }, "Core path complete"),
    make(
      "h2",
      { tabindex: -1, "data-part": "score" },
      make("strong", {}, describeScore(score)),
      " outcomes predicted correctly",
    ),
    missed[0] &&
      make(
        "a",
        { href: `#${lessonHash(missed[0].lesson)}` },
        missed.length === 1 ? "Retry the one you missed" : "Retry the ones you missed",
      ),
    make("p", { class: "invitation" }, invitation, " ", make("code", {}, shareUrl(hash))),
    make(
      "button",
      { type: "button", class: "main wide", "aria-live": "polite", onclick },
      "Copy link to share",
    ),
    make("a", { class: "onward", href: "#seed=1" }, "Next: break a cluster yourself"),
  );
}
