/** Reports the methods, routes and fields that real lnd rejected in the second run. Needs no API history. */
import type { ApiRefusal, ApiUsage, MethodUsage } from "@leaderlab/lnd-lightning";
import { maskSecrets } from "@leaderlab/secrets";
import { visibleText } from "@leaderlab/text";

/** A method, route or JSON field that the real lnd of the second run refused. */
export interface UpgradeRefusal extends Omit<ApiRefusal, "count"> {
  /** How often it was refused in each run. `from` is absent if that run was simulated. */
  readonly counts: { readonly from?: number; readonly to: number };
  /** Whether the first run is known not to have met this refusal. */
  readonly isNew: boolean;
}

/** The parts of the first run needed to decide whether a refusal is new. */
interface OldRun {
  readonly isReal: boolean;
  readonly nodes: readonly ApiUsage[];
  readonly methods: readonly MethodUsage[];
}

const answers = {
  method: "lnd answered UNIMPLEMENTED",
  route: "lnd does not serve this route",
  field: "lnd rejects this field as unknown",
} as const;

/** Lists the refusals of the second run's nodes, sorted by name. */
export function listRefusals(old: OldRun, nodes: readonly ApiUsage[]): readonly UpgradeRefusal[] {
  const [before = [], after = []] = [old.nodes, nodes].map((list) =>
    list.flatMap(({ refusals = [] }) => refusals),
  );
  return [...Map.groupBy(after, ({ name }) => name)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, refusals]) => {
      const { count: _, ...first } = refusals[0] as ApiRefusal;
      // A malformed path may contain a macaroon.
      const refusal = { ...first, name: maskSecrets(name, { isProse: true }) };
      const [from, to] = [total(before.filter((other) => other.name === name)), total(refusals)];
      if (old.isReal) return { ...refusal, counts: { from, to }, isNew: from === 0 };
      // A simulated node records no refusals, and does not count a call with an unknown field.
      const method = old.methods.find((other) => other.name === refusal.method);
      const isNew = refusal.kind !== "field" && Boolean(method?.succeeded && !method.failed);
      return { ...refusal, counts: { to }, isNew };
    });
}

function total(refusals: readonly ApiRefusal[]): number {
  return refusals.reduce((sum, { count }) => sum + count, 0);
}

/** Renders a refusal as two lines of the report. `from` and `to` are the runs' versions. */
export function renderRefusal(
  { kind, name, counts }: UpgradeRefusal,
  { from, to }: { readonly from: string; readonly to: string },
): readonly string[] {
  const before = counts.from === undefined ? "" : `${counts.from}× on ${from}, `;
  return [`  ${visibleText(name)}  (${before}${counts.to}× on ${to})`, `    ${answers[kind]}`];
}
