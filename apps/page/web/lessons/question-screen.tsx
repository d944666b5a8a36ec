import { useState } from "preact/hooks";
import {
  type CustomQuestion,
  questionTopics,
  simulateUntilAnswered,
  writeQuestionLink,
} from "../../src/lessons/custom-question.ts";
import type { QuestionWithRun } from "../../src/lessons/prompt.ts";
import { getRunSettings, readLink, writeLink } from "../../src/run-link.ts";
import { formatTime } from "../../src/view/format-time.ts";
import { usePage } from "../screens/page-context.ts";
import { LoadingScreen } from "../screens/screen.tsx";
import { useLoading } from "../screens/use-loading.ts";
import { Button } from "../ui/button.tsx";
import { Prose } from "./prose.tsx";
import { QuestionSession } from "./question-session.ts";
import { QuestionStep } from "./question-steps.tsx";
import { SmallLanes } from "./small-lanes.tsx";
import { StepScreen } from "./step-screen.tsx";

const maxStoryLines = 8;

/** A question in a link. The link does not contain the answer, so the run is simulated again. */
export function LinkedQuestionScreen({
  question,
}: {
  question: CustomQuestion & { readonly runLink: string };
}) {
  const { simulation } = usePage();
  const { spec, atMs: stopMs = 0, problems } = readLink(question.runLink);
  const { value } = useLoading(async () => {
    const [problem] = questionTopics.has(question.topic)
      ? problems
      : [`ask must be one of ${[...questionTopics.keys()].join(", ")}`];
    if (problem !== undefined) throw new Error(`This link is invalid: ${problem}.`);
    const setup = { ...getRunSettings(spec.scenario), stopMs };
    let isStarted = false;
    const result = await simulateUntilAnswered(question, setup, async (untilMs) => {
      const update = isStarted
        ? await simulation.request("extend", { untilMs })
        : await simulation.request("run", { spec, untilMs });
      isStarted = true;
      return update.events;
    });
    if (result === undefined)
      throw new Error("The run in this link does not answer its question. Was the link cut short?");
    return result;
  });
  if (value === undefined) return <LoadingScreen name="Question" />;
  const runLink = writeLink(spec, stopMs);
  return (
    <QuestionScreen
      question={value}
      runLink={runLink}
      link={writeQuestionLink(runLink, question)}
    />
  );
}

/** A question without a task. One from a saved page has no links. */
export function QuestionScreen(props: {
  question: QuestionWithRun;
  link?: string;
  runLink?: string;
}) {
  const { question, link, runLink } = props;
  const { restart } = usePage();
  const [session] = useState(() => {
    const opened = new QuestionSession(question.prompt, question.text ?? "");
    opened.begin(question.run);
    return opened;
  });
  const [why] = session.text.sections;
  const next =
    runLink === undefined
      ? { caption: "Ask again", onClick: () => restart() }
      : { caption: "Open in the simulator", onClick: () => location.assign(`#${runLink}`) };
  const title = "A question shared with you";
  return (
    <StepScreen name="Question" title={title} session={session} link={link} question={question}>
      {() => (
        <>
          <div class="step-header">
            {link && <a href="#lessons">← Lessons</a>}
            <span class="quiet">{title}</span>
          </div>
          <QuestionStep
            session={session}
            lanes={<SmallLanes session={session} />}
            why={
              why ? (
                <Prose blocks={why.blocks} />
              ) : (
                !session.playback && <Aftermath session={session} />
              )
            }
            onward={[next]}
          />
        </>
      )}
    </StepScreen>
  );
}

/** What happened after the question. */
function Aftermath({ session: { player, stopMs } }: { session: QuestionSession }) {
  const lines = player.story.filter(({ event }) => event.atMs >= stopMs).slice(0, maxStoryLines);
  return (
    <div class="story">
      {lines.map(({ event, caption }) => (
        <Button key={`${event.seq} ${caption}`} onClick={() => player.jump(event.atMs)}>
          <span class="moment">{formatTime(event.atMs, stopMs)}</span>
          {caption}
        </Button>
      ))}
    </div>
  );
}
