import { type EventPattern, matches } from "@leaderlab/cluster/scenarios";
import { measureService, StateHistory, type TimelineEvent } from "@leaderlab/cluster/state";
import type { PosedQuestion, QuestionRun } from "./prompt.ts";

/** The longest sentence that a link may carry. */
export const maxSentenceLength = 200;
/** The answer must come this soon after the question. */
export const answerWithinMs = 600_000;
/** How much virtual time is played before each look for the answer. */
const stepMs = 25_000;

interface Topic {
  readonly ask: string;
  readonly asksForNode?: boolean;
  /** The event that answers it. */
  readonly find: (events: readonly TimelineEvent[], stopMs: number) => TimelineEvent | undefined;
}

const next =
  (pattern: EventPattern): Topic["find"] =>
  (events, stopMs) =>
    events.find((event) => event.atMs > stopMs && matches(event, pattern));

const endOfOutage: Topic["find"] = (events, stopMs) => {
  const outage = measureService(events).outages.find(({ toMs }) => (toMs ?? 0) > stopMs);
  return events.find(({ kind, atMs }) => kind === "invoiceAdded" && atMs === outage?.toMs);
};

/** What can be asked about any run, by its name in a link. */
export const questionTopics: ReadonlyMap<string, Topic> = new Map<string, Topic>([
  ["invoice", { ask: "How long until invoices get through again?", find: endOfOutage }],
  [
    "election",
    { ask: "How long until the next node is elected?", find: next({ kind: "elected" }) },
  ],
  [
    "one-leader",
    {
      ask: "How long until only one node leads again?",
      find: next({ kind: "windowClosed", window: "overlap" }),
    },
  ],
  ["expiry", { ask: "How long until a lease expires?", find: next({ kind: "leaseExpired" }) }],
  [
    "who-leads",
    { ask: "Which node leads next?", asksForNode: true, find: next({ kind: "elected" }) },
  ],
  [
    "who-exits",
    { ask: "Which node exits next?", asksForNode: true, find: next({ kind: "exited" }) },
  ],
]);

/** A question that a reader made of a run. */
export interface OwnQuestion {
  readonly topic: string;
  /** What has happened so far, in the author's words. */
  readonly sentence: string;
}

/** The question with its answer, and the run up to a little after that. Undefined when the run does not answer it. */
export function poseQuestion(
  { topic: name, sentence }: OwnQuestion,
  run: Omit<QuestionRun, "answer">,
): PosedQuestion | undefined {
  const { stopMs } = run;
  const topic = questionTopics.get(name);
  const found = topic?.find(run.events, stopMs);
  if (topic === undefined || found === undefined) return undefined;
  const tookMs = found.atMs - stopMs;
  if (tookMs > answerWithinMs) return undefined;
  const nowMs = Math.min(run.nowMs, stopMs + Math.max(2 * run.ttlMs, 1.3 * tookMs));
  const events = run.events.filter(({ atMs }) => atMs <= nowMs);
  const ask = `${sentence} ${topic.ask}`.trim();
  if (topic.asksForNode && "node" in found) {
    const choices = new StateHistory(events).last.nodes.map((node) => node.name);
    return { prompt: { ask, choices }, run: { ...run, events, nowMs, answer: found.node } };
  }
  const time = { closeMs: Math.max(1000, tookMs / 5) };
  return { prompt: { ask, choices: [], time }, run: { ...run, events, nowMs, answer: tookMs } };
}

/** Like `poseQuestion`, but plays the run only as far as needed. `playTo` resolves with the events since its last call. */
export async function playToAnswer(
  question: OwnQuestion,
  times: Pick<QuestionRun, "stopMs" | "ttlMs">,
  playTo: (untilMs: number) => Promise<readonly TimelineEvent[]>,
): Promise<PosedQuestion | undefined> {
  let events: readonly TimelineEvent[] = [];
  for (let aheadMs = stepMs; ; aheadMs += stepMs) {
    const nowMs = times.stopMs + aheadMs;
    events = events.concat(await playTo(nowMs));
    const posed = poseQuestion(question, { ...times, events, nowMs });
    const isComplete = posed !== undefined && posed.run.nowMs < nowMs;
    if (isComplete || aheadMs >= answerWithinMs) return posed;
  }
}

/** Adds a question to the link of a run. */
export function writeQuestionLink(runLink: string, { topic, sentence }: OwnQuestion): string {
  return `${runLink}&${new URLSearchParams({ ask: topic, ...(sentence !== "" && { say: sentence }) })}`;
}

/** Splits such a link; undefined for a link without a question. */
export function readQuestionLink(
  hash: string,
): (OwnQuestion & { readonly runLink: string }) | undefined {
  const fields = new URLSearchParams(hash.replace(/^#/, ""));
  const topic = fields.get("ask");
  if (topic === null) return undefined;
  const sentence = (fields.get("say") ?? "").slice(0, maxSentenceLength);
  fields.delete("ask");
  fields.delete("say");
  return { topic, sentence, runLink: fields.toString() };
}
