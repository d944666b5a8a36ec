import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";

/** What clients saw in one run, by the recording's labels. */
export type Facts = Record<string, unknown>;

/** Reads a recording, which has one run on each line. */
export function readRuns(file: string): ReturnType<typeof JSON.parse>[] {
  const text = readFileSync(new URL(file, import.meta.url), "utf8").trim();
  return text.split("\n").map((line) => JSON.parse(line));
}

/** Returns the facts on which all runs agree. */
export function findAgreedFacts(runs: readonly Facts[]): Facts {
  const agree = ([label, value]: [string, unknown]) =>
    runs.every((run) => isDeepStrictEqual(run[label], value));
  return Object.fromEntries(Object.entries(runs[0] ?? {}).filter(agree));
}

/** Returns, for each incident of real.jsonl, the facts on which all of its runs agree. */
export function readAgreedFacts(): Map<string, Facts> {
  const runs = readRuns("real.jsonl");
  const listSeen = (name: string) => runs.flatMap((run) => (run.incident === name ? run.seen : []));
  return new Map(runs.map(({ incident }) => [incident, findAgreedFacts(listSeen(incident))]));
}

const afterTakeover = [
  "after 3 s: channel at the cluster and at alice",
  "after 3 s: payments out and in",
];

/** The facts that differ here, with the entry of docs/fidelity.md that explains why. */
export const differingFacts: Record<string, { entry: string; labels: readonly string[] }> = {
  "hidden-alice": {
    entry: "Peers after a failover",
    labels: [...afterTakeover, "channel active within 120 s", "later: payments out and in"],
  },
  "pause-alice-dialed": { entry: "Peers after a failover", labels: afterTakeover },
  "pause-alice-dialed-ttl-90": { entry: "Peers after a failover", labels: afterTakeover },
  "split-wallet": {
    entry: "Peers after a failover",
    labels: [
      "events on each node's stream",
      "successor settles a hold invoice; its state; alice's payment",
    ],
  },
  "cut-off-leader-pays": { entry: "Split brain", labels: ["in the end, lnd can start"] },
};
