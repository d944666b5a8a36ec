import { inflect } from "@leaderlab/text";
import {
  coreQuestions,
  describeScore,
  formatScore,
  lessonHash,
  type Score,
} from "../../src/course/curriculum.ts";
import { isLoopback, shareLink } from "../screens/share-link.ts";
import { FeedbackButton } from "../ui/feedback-button.tsx";

/** The score on the core path. It can be shared if others can open the page's address. */
export function ScoreLine({ score }: { score: Score }) {
  const invitation = `How clusters fail: I got ${describeScore(score)}. Your turn.`;
  const missed = coreQuestions.filter((_, index) => !score[index]);
  return (
    <p class="ways" data-part="score">
      You predicted {describeScore(score)} outcomes correctly.
      {missed[0] && (
        <a href={`#${lessonHash(missed[0].lesson)}`}>
          Retry the {inflect(missed.length, "one")} you missed
        </a>
      )}
      <a href="#cluster">Check your own settings</a>
      {!isLoopback && (
        <FeedbackButton run={() => shareLink(`score=${formatScore(score)}`, invitation)}>
          Copy link to share
        </FeedbackButton>
      )}
    </p>
  );
}
