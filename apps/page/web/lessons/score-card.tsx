import { inflect } from "@leaderlab/options";
import {
  coreQuestions,
  describeScore,
  formatScore,
  lessonHash,
  type Score,
} from "../../src/course/curriculum.ts";
import { shareLink, shareUrl } from "../screens/share-link.ts";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import { focusOnMount } from "../ui/focus-on-mount.ts";

/** The result of the core path, with a link to share it. */
export function ScoreCard({ score }: { score: Score }) {
  const hash = `score=${formatScore(score)}`;
  const invitation = `How clusters fail: I got ${describeScore(score)}. Your turn.`;
  const missed = coreQuestions.filter((_, index) => !score[index]);
  return (
    <section class="score-card" aria-label="Your score">
      <p class="quiet">Core path complete</p>
      <h2 ref={focusOnMount} tabIndex={-1} data-part="score">
        <strong>{describeScore(score)}</strong> outcomes predicted correctly
      </h2>
      {missed[0] && (
        <a href={`#${lessonHash(missed[0].lesson)}`}>
          Retry the {inflect(missed.length, "one")} you missed
        </a>
      )}
      <p class="invitation">
        {invitation} <code>{shareUrl(hash)}</code>
      </p>
      <FeedbackButton class="main wide" run={() => shareLink(hash, invitation)}>
        Copy link to share
      </FeedbackButton>
      <a class="onward" href="#seed=1">
        Next: break a cluster yourself
      </a>
    </section>
  );
}
