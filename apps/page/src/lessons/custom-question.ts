import {
  initialState,
  measureService,
  nextState,
  StateHistory,
  type TimelineEvent,
} from "@leaderlab/cluster-core/state";
import { type EventPattern, matches } from "@leaderlab/experiments/scenarios";
import { formatDuration } from "../view/format-time.ts";
import { storyLine } from "../view/story.ts";
import type { GuessValue, QuestionRun, QuestionWithRun } from "./prompt.ts";

/** The maximum length of the description in a question's link. */
export const maxSentenceLength = 200;
/** The answer must occur within this time after the question. */
export const answerWithinMs = 600_000;
/** How much virtual time to simulate between checks for the answer. */
const stepMs = 25_000;

interface Topic {
  readonly ask: string;
  readonly answerIsNode?: boolean;
  /** Finds the event that answers the question. */
  readonly find: (events: readonly TimelineEvent[], stopMs: number) => TimelineEvent | undefined;
}

const findNextEvent =
  (pattern: EventPattern): Topic["find"] =>
  (events, stopMs) =>
    events.find((event) => event.atMs > stopMs && matches(event, pattern));

const findOutageEnd: Topic["find"] = (events, stopMs) => {
  const outage = measureService(events).outages.find(({ toMs }) => (toMs ?? 0) > stopMs);
  return events.find(({ kind, atMs }) => kind === "invoiceAdded" && atMs === outage?.toMs);
};

/** The questions that can be asked about any run, keyed by their name in links. */
export const questionTopics: ReadonlyMap<string, Topic> = new Map<string, Topic>([
  ["invoice", { ask: "How long until the service recovers?", find: findOutageEnd }],
  [
    "election",
    { ask: "How long until the next node is elected?", find: findNextEvent({ kind: "elected" }) },
  ],
  [
    "one-leader",
    {
      ask: "How long until the split brain ends?",
      find: findNextEvent({ kind: "windowClosed", window: "overlap" }),
    },
  ],
  [
    "expiry",
    { ask: "How long until a lease ends?", find: findNextEvent({ kind: "leaseExpired" }) },
  ],
  [
    "who-leads",
    {
      ask: "Which node becomes leader next?",
      answerIsNode: true,
      find: findNextEvent({ kind: "elected" }),
    },
  ],
  [
    "who-exits",
    { ask: "Which node exits next?", answerIsNode: true, find: findNextEvent({ kind: "exited" }) },
  ],
]);

/** A question that a user created from a run. */
export interface CustomQuestion {
  readonly topic: string;
  /** The author's description of what has happened so far. */
  readonly sentence: string;
}

/**
 * Returns the question with its answer, and the run trimmed to end shortly after the answer.
 * Returns undefined if the run does not answer the question.
 */
export function buildQuestion(
  { topic: name, sentence }: CustomQuestion,
  run: Omit<QuestionRun, "answer">,
): QuestionWithRun | undefined {
  const { stopMs } = run;
  const topic = questionTopics.get(name);
  const answerEvent = topic?.find(run.events, stopMs);
  if (topic === undefined || answerEvent === undefined) return undefined;
  const elapsedMs = answerEvent.atMs - stopMs;
  if (elapsedMs > answerWithinMs) return undefined;
  const nowMs = Math.min(run.nowMs, stopMs + Math.max(2 * run.ttlMs, 1.3 * elapsedMs));
  const events = run.events.filter(({ atMs }) => atMs <= nowMs);
  const ask = `${sentence} ${topic.ask}`.trim();
  // The diagram hides the leases until the guess is made.
  const lease = run.isStandalone
    ? ""
    : `A lease expires ${run.ttlMs / 1000} s after its last renewal.`;
  const text = `${describeComingActions(events, stopMs, answerEvent)} ${lease}`.trim();
  const withAnswer = (answer: GuessValue) => ({ text, run: { ...run, events, nowMs, answer } });
  if (topic.answerIsNode && "node" in answerEvent) {
    const choices = new StateHistory(events).last.nodes.map((node) => node.name);
    return { prompt: { ask, choices }, ...withAnswer(answerEvent.node) };
  }
  const time = { closeMs: Math.max(1000, elapsedMs / 5) };
  return { prompt: { ask, choices: [], time }, ...withAnswer(elapsedMs) };
}

const maxNamedActions = 5;

/** Names what the author does between a question and its answer, which nobody could guess. */
function describeComingActions(
  events: readonly TimelineEvent[],
  stopMs: number,
  answer: TimelineEvent,
): string {
  const actions: string[] = [];
  let state = initialState();
  for (const event of events.filter(({ seq }) => seq < answer.seq)) {
    const before = state;
    state = nextState(before, event);
    const line = event.atMs > stopMs ? storyLine(event, state, before) : undefined;
    if (line?.isAction) actions.push(`${line.caption} (in ${formatDuration(event.atMs - stopMs)})`);
  }
  if (actions.length === 0) return "";
  const more = actions.length - maxNamedActions;
  const named = [...actions.slice(0, maxNamedActions), ...(more > 0 ? [`and ${more} more`] : [])];
  return `Still to come: ${named.join("; ")}.`;
}

/**
 * Like `buildQuestion`, but simulates only as far as needed. `simulateTo` advances the run and
 * resolves to the events since its previous call.
 */
export async function simulateUntilAnswered(
  question: CustomQuestion,
  setup: Omit<QuestionRun, "events" | "nowMs" | "answer">,
  simulateTo: (untilMs: number) => Promise<readonly TimelineEvent[]>,
): Promise<QuestionWithRun | undefined> {
  let events: readonly TimelineEvent[] = [];
  for (let aheadMs = stepMs; ; aheadMs += stepMs) {
    const nowMs = setup.stopMs + aheadMs;
    events = events.concat(await simulateTo(nowMs));
    const result = buildQuestion(question, { ...setup, events, nowMs });
    const isComplete = result !== undefined && result.run.nowMs < nowMs;
    if (isComplete || aheadMs >= answerWithinMs) return result;
  }
}

/** Appends a question to a run's link. */
export function writeQuestionLink(runLink: string, { topic, sentence }: CustomQuestion): string {
  return `${runLink}&${new URLSearchParams({ ask: topic, ...(sentence !== "" && { say: sentence }) })}`;
}

/** Parses a link from `writeQuestionLink`. Returns undefined if it has no question. */
export function readQuestionLink(
  hash: string,
): (CustomQuestion & { readonly runLink: string }) | undefined {
  const fields = new URLSearchParams(hash.replace(/^#/, ""));
  const topic = fields.get("ask");
  if (topic === null) return undefined;
  const sentence = (fields.get("say") ?? "").slice(0, maxSentenceLength);
  fields.delete("ask");
  fields.delete("say");
  return { topic, sentence, runLink: fields.toString() };
}
