import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";

/** What clients saw in one run, by the recording's labels. */
export type Facts = Record<string, unknown>;

/** Returns, for each incident, the facts on which all of its real runs agree. */
export function readAgreedFacts(): Map<string, Facts> {
  const agreed = new Map<string, Facts>();
  const lines = readFileSync(new URL("real.jsonl", import.meta.url), "utf8")
    .trim()
    .split("\n");
  for (const { incident, seen } of lines.map((line) => JSON.parse(line))) {
    const facts = Object.entries(agreed.get(incident) ?? seen);
    const kept = facts.filter(([label, value]) => isDeepStrictEqual(seen[label], value));
    agreed.set(incident, Object.fromEntries(kept));
  }
  return agreed;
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
