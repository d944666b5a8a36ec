import type { RaceRecording, TimelineEvent } from "@leaderlab/cluster-core/state";
import { Lanes } from "../view/lanes.ts";

/** A race as the page replays it. Recordings of earlier releases have no verdict or command. */
export type RaceReport = Omit<RaceRecording, "verdict"> & Partial<Pick<RaceRecording, "verdict">>;
/** A violation that a race found, or an overlap that it tolerated. */
export type RaceFinding = RaceReport["findings"][number];

const listFields = [
  "command",
  "copies",
  "missing",
  "faults",
  "findings",
  "work",
  "keys",
  "output",
] as const;

/**
 * Returns the report of a recorded race, or undefined if the recording is not of a race. If the
 * header has no report that this page understands, one is derived from the events.
 */
export function readRaceReport(
  stored: RaceReport | undefined,
  events: readonly TimelineEvent[],
): RaceReport | undefined {
  const isList = (list: unknown) => Array.isArray(list) && list.every((item) => item !== null);
  const isValid = stored?.version === 1 && listFields.every((field) => isList(stored[field]));
  if (isValid && typeof stored.backend?.name === "string") return stored;
  const first = events.find((event) => event.kind === "nodeStarted");
  return first !== undefined && /^copy-\d+$/.test(first.node) ? deriveReport(events) : undefined;
}

function deriveReport(events: readonly TimelineEvent[]): RaceReport {
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  const endMs = events.at(-1)?.atMs ?? 0;
  const copies = lanes.all.filter(({ kind }) => kind === "node");
  const work = copies
    .flatMap(({ name, spans }) =>
      spans
        .filter(({ appearance }) => appearance === "leads")
        .map(({ fromMs, toMs = endMs }) => ({ copy: name, fromMs, toMs })),
    )
    .toSorted((a, b) => a.fromMs - b.fromMs);
  return {
    version: 1,
    command: [],
    backend: { name: "etcd", isBuiltIn: true },
    copies: copies.map(({ name }) => name),
    seed: 0,
    ttlMs: null,
    fromMs: 0,
    toMs: endMs,
    missing: [],
    faults: [],
    findings: findOverlaps(work),
    work,
    keys: [],
    output: [],
    sufficientFaults: null,
    reproduce: "",
  };
}

/** A race ignores shorter overlaps, which the order of two pipes can explain. */
const minOverlapMs = 50;

function findOverlaps(work: RaceReport["work"]): readonly RaceFinding[] {
  let longest: RaceReport["work"][number] | undefined;
  return work.flatMap((span) => {
    const earlier = longest;
    if (earlier === undefined || span.toMs > earlier.toMs) longest = span;
    const toMs = Math.min(span.toMs, earlier?.toMs ?? 0);
    if (earlier === undefined || toMs - span.fromMs < minOverlapMs) return [];
    const copies = [earlier.copy, span.copy];
    const description = `${copies.join(" and ")} both work`;
    const texts = { kind: "two", title: "Split brain", description };
    return { ...texts, copies, fromMs: span.fromMs, toMs, fault: null, isAccepted: false };
  });
}
