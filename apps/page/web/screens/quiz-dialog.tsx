import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import {
  answerWithinMs,
  buildQuestion,
  maxSentenceLength,
  questionTopics,
  writeQuestionLink,
} from "../../src/lessons/custom-question.ts";
import type { QuestionRun, QuestionWithRun } from "../../src/lessons/prompt.ts";
import type { Player } from "../player/player.ts";
import { SelectField, TextField } from "../ui/fields.tsx";
import { useFields } from "../ui/use-fields.ts";
import { ShareDialog } from "./share-dialog.tsx";

const title = "Turn this into a quiz";

interface QuizDialogProps {
  readonly player: Player;
  readonly ttlMs: number;
  readonly link?: string | undefined;
  /** Simulates the run up to a time. Only the simulator has it. */
  readonly simulateTo: ((untilMs: number) => Promise<void>) | undefined;
  readonly onClose: () => void;
}

/** Makes a question of the moment at the cursor. It offers only those that the run goes on to answer. */
export function QuizDialog(props: QuizDialogProps) {
  const { player, ttlMs, link, simulateTo, onClose } = props;
  const [run, setRun] = useState<QuizRun>();
  useLayoutEffect(() => {
    player.setPlaying(false);
    const stopMs = Math.ceil(player.cursorMs);
    const capture = () => setRun({ ...player.capture(ttlMs), stopMs });
    if (simulateTo === undefined) capture();
    else void simulateTo(stopMs + answerWithinMs).then(capture);
  }, [player]);
  // A quiz's link holds no events, so only a run of the simulator can have one.
  if (run !== undefined) return <QuizForm {...props} run={run} link={simulateTo && link} />;
  return (
    <ShareDialog title={title} onClose={onClose}>
      <p role="status">Simulating the next ten minutes…</p>
    </ShareDialog>
  );
}

type QuizRun = Omit<QuestionRun, "answer">;

function QuizForm({ player, run, link, onClose }: QuizDialogProps & { run: QuizRun }) {
  const topics = useMemo(
    () => [...questionTopics].filter(([topic]) => buildQuestion({ topic, sentence: "" }, run)),
    [run],
  );
  const lastAction = player.actions.findLast(({ event }) => event.atMs <= run.stopMs);
  const [draft, bind] = useFields({
    topic: topics[0]?.[0] ?? "",
    sentence: lastAction ? `${lastAction.caption}.` : "",
  });
  if (topics.length === 0) {
    return (
      <ShareDialog title={title} onClose={onClose}>
        <p>
          Nothing happens after this moment. Break something, or go back on the timeline to before
          the cluster recovers.
        </p>
      </ShareDialog>
    );
  }
  const question = { ...draft, sentence: draft.sentence.trim() };
  return (
    <ShareDialog
      title={title}
      link={link && writeQuestionLink(link, question)}
      getContent={() => buildQuestion(question, run) as QuestionWithRun}
      onClose={onClose}
    >
      <p class="quiet">
        The quiz opens paused at this moment and asks for a guess. It names any later action that
        precedes the answer.
      </p>
      <TextField
        label="What has happened, in one sentence"
        maxlength={maxSentenceLength}
        {...bind("sentence")}
      />
      <SelectField
        label="Your question"
        choices={topics.map(([topic, { ask }]) => [topic, ask])}
        {...bind("topic")}
      />
    </ShareDialog>
  );
}
