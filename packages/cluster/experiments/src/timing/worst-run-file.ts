import { formatSeconds } from "@leaderlab/clock";
import { measureService } from "@leaderlab/cluster-core/state";
import { preferredFaultName, resolveFaultName } from "@leaderlab/cluster-faults";
import { Document, isMap, isSeq } from "yaml";
import { matches } from "../scenarios/judge-expectation.ts";
import { stepsLimitMs } from "../scenarios/run-scenario.ts";
import { type Expectation, type ScenarioStep, scenarioSchema } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";
import { toSpan } from "./incident-steps.ts";
import { longestWindowMs } from "./longest-window.ts";
import type { SearchRun } from "./worst-case-search.ts";

/**
 * Returns the text of a scenario file that repeats a run of the search. The file is played once
 * here, and expects its split brain or, without one, its downtime, with a tolerance for real
 * programs.
 */
export async function formatRunFile({
  scenario,
  seed,
  faultMs,
}: Pick<SearchRun, "scenario" | "seed" | "faultMs">) {
  const run = await ScenarioRun.start({ scenario, seed });
  await run.runToEnd(stepsLimitMs);
  const { figure, expect } = describeHarm(run, faultMs);
  const { version, scenario: name, title, about: _, steps, expect: __, ...settings } = scenario;
  const file = {
    version,
    scenario: `${name}-worst`,
    title,
    about: `One run of the search for the worst case. With --seed ${seed}, it predicts ${figure}.`,
    ...withoutDefaults(settings),
    steps: steps.map(withPreferredFaultName),
    expect,
  };
  const document = new Document(file, { aliasDuplicateObjects: false });
  for (const list of [document.get("steps"), document.get("expect")]) {
    for (const item of isSeq(list) ? list.items : []) if (isMap(item)) item.flow = true;
  }
  return document.toString({ lineWidth: 0 });
}

/** Names a step's fault as the docs do, because people read and edit the file. */
function withPreferredFaultName(step: ScenarioStep): object {
  const kind = resolveFaultName(step.inject?.kind);
  if (kind === undefined) return step;
  return { ...step, inject: { ...step.inject, kind: preferredFaultName(kind) } };
}

/** Names the harm that the fault causes, and returns expectations that the handover cannot meet. */
function describeHarm(
  { events, nowMs }: ScenarioRun,
  faultMs: number,
): { readonly figure: string; readonly expect: readonly Expectation[] } {
  const overlapMs = longestWindowMs(events, "overlap", faultMs);
  if (overlapMs > 0) return describeWindow("overlap", overlapMs, "split brain");
  const service = measureService(events);
  const lengthsMs = service.outages.map(({ fromMs, toMs }) =>
    toMs !== undefined && toMs > faultMs ? toMs - fromMs : 0,
  );
  const downtimeMs = Math.max(0, ...lengthsMs);
  const noLeaderMs = longestWindowMs(events, "noLeader", faultMs);
  // An expectation on noInvoice sees only the longest outage, which may be the handover's.
  const isLongest = downtimeMs > 0 && downtimeMs === service.longestMs(nowMs);
  const noOverlap = { never: { kind: "windowOpened", window: "overlap" } };
  if (!isLongest && noLeaderMs === 0) return { figure: "no split brain", expect: [noOverlap] };
  const { figure, expect } = isLongest
    ? describeWindow("noInvoice", downtimeMs, "downtime")
    : describeWindow("noLeader", noLeaderMs, "no leader");
  const gap = { kind: "windowOpened", window: "noLeader" };
  const times = events.filter((event) => matches(event, gap)).length;
  return { figure, expect: noLeaderMs > 0 ? [...expect, { event: gap, times }] : expect };
}

function describeWindow(window: "overlap" | "noInvoice" | "noLeader", ms: number, harm: string) {
  if (!Number.isFinite(ms)) {
    const expectation: Expectation = { event: { kind: "windowOpened", window } };
    return { figure: `${harm} until someone intervenes`, expect: [expectation] };
  }
  const toleranceMs = Math.max(2000, 0.1 * ms);
  // A lower limit of zero would also hold if nothing happened.
  const minMs = Math.max(ms / 2, ms - toleranceMs);
  const expectation: Expectation = { window, lasts: [toSpan(minMs), toSpan(ms + toleranceMs)] };
  return { figure: `${harm} for ${formatSeconds(ms, 1)}`, expect: [expectation] };
}

function withoutDefaults(settings: object): object {
  const blank = { scenario: "blank", title: "blank", steps: [], expect: [] };
  const { nodes: _, ttl: __, ...rest } = scenarioSchema.parse(blank);
  const defaults: Readonly<Record<string, unknown>> = rest;
  return Object.fromEntries(
    Object.entries(settings).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(defaults[name]),
    ),
  );
}
