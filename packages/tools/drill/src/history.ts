/** Turns probes into one account of which node led and served when. It contains no judgment. */
import { isServing, isStandby, type Monitor, type Sample } from "./monitor.ts";

/** One lost probe does not mean that an address is down, but this many in a row do. */
const failureThreshold = 3;

/** A period, given by the first and last probe that saw it. */
export interface Span {
  readonly first: Sample;
  last: Sample;
}

/** The period from a node's election to the last answer of that process. */
export interface Term extends Span {
  readonly node: Monitor;
  /** When it was SERVER_ACTIVE. A leader that is frozen and resumed has two such spans. */
  readonly served: Span[];
  /** Whether a new process has answered since. */
  hasRestarted: boolean;
}

export const measureSpanMs = ({ first, last }: Span): number => last.sentMs - first.sentMs;

/** Returns how long two spans are certain to have overlapped. */
export function measureOverlapMs(a: Span, b: Span): number {
  const startMs = Math.max(a.first.receivedMs, b.first.receivedMs);
  return Math.max(0, Math.min(a.last.sentMs, b.last.sentMs) - startMs);
}

/** Lists the periods in which an address did not answer. */
export function listOutages(samples: readonly Sample[]): Span[] {
  const outages: Span[] = [];
  let count = 0;
  for (const [index, last] of samples.entries()) {
    count = last.state === undefined ? count + 1 : 0;
    if (count > failureThreshold) outages.pop();
    if (count >= failureThreshold)
      outages.push({ first: samples[index + 1 - count] as Sample, last });
  }
  return outages;
}

/** Whether a term's process has restarted, or has had an outage since `sample`. */
export function isInterrupted(term: Term, sample = term.last): boolean {
  return term.hasRestarted || listOutages(term.node.since(sample.sentMs)).length > 0;
}

/** Lists the terms of all nodes, oldest first. */
export function listTerms(nodes: readonly Monitor[]): Term[] {
  return nodes.flatMap(listNodeTerms).sort((a, b) => a.first.receivedMs - b.first.receivedMs);
}

/** Lists every pair of terms, the older one first. */
export function listPairs(terms: readonly Term[]): (readonly [Term, Term])[] {
  return terms.flatMap((a, index) => terms.slice(index + 1).map((b) => [a, b] as const));
}

function listNodeTerms(node: Monitor): Term[] {
  const outages = listOutages(node.samples);
  const terms: Term[] = [];
  let term: Term | undefined;
  for (const answer of listOrderedAnswers(node)) {
    // A process never goes back to an earlier state.
    if (term && (isStandby(answer) || (isServing(term.last) && !isServing(answer)))) {
      term.hasRestarted = true;
      term = undefined;
    }
    if (isStandby(answer)) continue;
    if (term === undefined) {
      term = { node, first: answer, last: answer, served: [], hasRestarted: false };
      terms.push(term);
    }
    const previousMs = term.last.sentMs;
    term.last = answer;
    if (!isServing(answer)) continue;
    const span = term.served.at(-1);
    const wasDown = outages.some(
      ({ first }) => first.sentMs > previousMs && first.sentMs < answer.sentMs,
    );
    if (span === undefined || wasDown) term.served.push({ first: answer, last: answer });
    else span.last = answer;
  }
  return terms;
}

/** Concurrent probes may be answered in either order, so this keeps only those that do not overlap. */
function listOrderedAnswers({ samples }: Monitor): Sample[] {
  const answers: Sample[] = [];
  for (const sample of samples.toSorted((a, b) => a.receivedMs - b.receivedMs)) {
    const previousMs = answers.at(-1)?.receivedMs ?? sample.sentMs;
    if (sample.state !== undefined && sample.sentMs >= previousMs) answers.push(sample);
  }
  return answers;
}
