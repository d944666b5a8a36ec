/** The labs on which properties run: together, they have every valid pair of these options' values. */
import type { LabOptions } from "@leaderlab/lab-core";

const choices: { readonly [Name in keyof LabOptions]: readonly (LabOptions[Name] | undefined)[] } =
  {
    nodes: [2, 3, 1],
    clock: ["real", "virtual"],
    db: [undefined, "etcd", "postgres"],
    etcdMembers: [1, 3],
    proxy: [true, false],
    fence: [false, true],
    election: [true, false],
    watchdog: [false, true],
    lag: [0, 1],
    lndVersion: [undefined, "0.19"],
    directPayments: [false, true],
  };

/** Whether `startLab` accepts the options. */
function isValid({
  nodes,
  db,
  etcdMembers,
  proxy,
  fence,
  election,
  watchdog,
}: LabOptions): boolean {
  if (watchdog && (!election || nodes === 1)) return false;
  if (fence && (db === "etcd" || nodes === 1)) return false;
  if (!election && db !== "postgres") return false;
  return nodes !== 1 || db !== undefined || (!proxy && etcdMembers === 1);
}

function listPairs(options: LabOptions): readonly string[] {
  const values = Object.entries(options).map((entry) => entry.join("="));
  return values.flatMap((value, index) => values.slice(0, index).map((other) => other + value));
}

/** Picks the candidate with the most new pairs, until none has any. */
function coverPairs(candidates: readonly LabOptions[], covered: Set<string>): LabOptions[] {
  const rows = candidates.map((options) => ({ options, pairs: listPairs(options) }));
  const chosen: LabOptions[] = [];
  for (;;) {
    for (const row of rows) row.pairs = row.pairs.filter((pair) => !covered.has(pair));
    const best = rows.reduce((a, b) => (b.pairs.length > a.pairs.length ? b : a));
    if (best.pairs.length === 0) return chosen;
    for (const pair of best.pairs) covered.add(pair);
    chosen.push(best.options);
  }
}

const valid = Object.entries(choices)
  .reduce<LabOptions[]>(
    (rows, [name, values]) =>
      rows.flatMap((row) => values.map((value) => ({ ...row, [name]: value }))),
    [{}],
  )
  .filter(isValid);
const covered = new Set<string>();

/** Those with Postgres come last, because it takes seconds to start. */
export const layouts: readonly LabOptions[] = [
  valid.filter(({ db }) => db !== "postgres"),
  valid,
].flatMap((candidates) => coverPairs(candidates, covered));
