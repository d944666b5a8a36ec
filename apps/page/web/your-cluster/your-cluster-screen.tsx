import { program } from "@leaderlab/text";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import {
  type Answer,
  answerFailover,
  answerProbe,
  answerSplitBrain,
  selectStates,
} from "../../src/your-cluster/answers.ts";
import { writeClusterLink } from "../../src/your-cluster/cluster-link.ts";
import type { ProbeVerdict } from "../../src/your-cluster/judge-probe.ts";
import { Screen } from "../screens/screen.tsx";
import { copyLink } from "../screens/share-link.ts";
import { classes } from "../ui/classes.ts";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import { useFields } from "../ui/use-fields.ts";
import { useWindowEvent } from "../ui/use-window-event.ts";
import { LeaseSlider } from "./lease-slider.tsx";
import { Recommendation } from "./recommendation.tsx";
import { WorstRun } from "./recorded-run.tsx";
import { SettingsForm } from "./settings-form.tsx";
import { restoreForm, storeForm } from "./stored-form.ts";
import { useReview } from "./use-review.ts";

const name = "Your cluster";

const outdatedNote = "These answers are out of date. Choose “Simulate your cluster” again.";

/** What each card says until the user's cluster has been simulated. */
const previews = {
  recommendation:
    "Paste your lnd.conf and your probe, or keep the example, and choose “Simulate your cluster”. You then get the settings to change.",
  probe: "Your probe will run against a node in each state. It should pass only on the leader.",
  failover: "You will see how long payments are down when the leader stops or crashes.",
  splitBrain: "You will see whether a partition or a freeze causes split brain, and for how long.",
};

/** "Your cluster": recommends settings, and answers three questions about the user's lnd.conf and probe. */
export function YourClusterScreen({ hash }: { hash: string }) {
  const [form, bind] = useFields(useMemo(() => restoreForm(hash), [hash]));
  const [{ cluster, worst, refusal, error, isWorking }, review, isOutdated] = useReview(form);
  const answers = useRef<HTMLElement>(null);
  const start = () => {
    history.replaceState(null, "", `#${writeClusterLink(form)}`);
    storeForm(form);
    void review();
  };
  useWindowEvent(
    "keydown",
    ({ key, target }) => key === "Enter" && target === document.body && start(),
  );
  useLayoutEffect(() => {
    if (hash.includes("=")) start();
  }, [hash]);
  // On a phone, the answers are below the form.
  useLayoutEffect(() => {
    if (isWorking) answers.current?.scrollIntoView();
  }, [isWorking]);
  const tools = (
    <FeedbackButton run={() => copyLink(writeClusterLink(form))}>Copy link</FeedbackButton>
  );
  const pending = (preview: string) => (isWorking ? "Simulating…" : preview);
  return (
    <Screen name={name} layout="your-cluster" title={name} tools={tools}>
      <aside class="panel" aria-label="Settings">
        <SettingsForm bind={bind} refusal={refusal} onSubmit={start} />
      </aside>
      <main ref={answers} class="stage answers">
        {[isOutdated ? outdatedNote : [], error ?? [], cluster?.notes ?? []].flat().map((note) => (
          <p key={note} class="problem" role="alert">
            {note}
          </p>
        ))}
        {cluster ? (
          <Recommendation settings={cluster.settings} />
        ) : (
          <Question text="What should you change?" answer={pending(previews.recommendation)} />
        )}
        <Question
          text="Does your probe find the leader?"
          answer={cluster ? answerProbe(cluster.probe) : pending(previews.probe)}
        >
          {cluster?.probe && <ProbeStates probe={cluster.probe} />}
        </Question>
        <Question
          text="How long is a failover?"
          answer={
            cluster ? answerFailover(cluster.settings, cluster.tables) : pending(previews.failover)
          }
        />
        <Question
          text="Can two nodes lead at once, and what prevents that?"
          answer={cluster ? answerSplitBrain(cluster.settings) : pending(previews.splitBrain)}
        />
        {cluster && <LeaseSlider settings={cluster.settings} />}
        {cluster && worst && <WorstRun {...worst} settings={cluster.settings} />}
        {cluster && (
          <p class="quiet">
            In a terminal, “{program} check” judges your probe, and “{program} timing” calculates
            these times. They assume{" "}
            {cluster.settings.database === "postgres" ? "Postgres" : "etcd"} as lnd's database, and
            neither the watchdog nor the fence unless they say so.
          </p>
        )}
      </main>
    </Screen>
  );
}

interface QuestionProps {
  readonly text: string;
  /** The answer, or a placeholder for it. */
  readonly answer: Answer | string;
  readonly children?: ComponentChildren;
}

function Question({ text, answer, children }: QuestionProps) {
  return (
    <section class="answer" data-part="answer" aria-live="polite">
      <h2>{text}</h2>
      {typeof answer === "string" ? (
        <p class="sentence quiet">{answer}</p>
      ) : (
        <>
          <p class="sentence">
            <strong class={classes(answer.isProblem && "bad")}>{answer.lead}.</strong> {answer.rest}
            {answer.caveat && ` ${answer.caveat}`}
          </p>
          {children}
          {answer.fix && (
            <p data-part="fix">
              <strong>Fix:</strong> {answer.fix}
            </p>
          )}
        </>
      )}
    </section>
  );
}

const verdictWords = { yes: "passes", no: "fails", mixed: "varies" } as const;

function ProbeStates({ probe }: { probe: ProbeVerdict }) {
  return (
    <ul class="probe-states">
      {selectStates(probe).map(({ state, verdict, isWrong }) => (
        <li key={state} class={classes(isWrong && "bad")}>
          <code>{state}</code> {verdictWords[verdict]}
          {isWrong && ", wrongly"}
        </li>
      ))}
    </ul>
  );
}
