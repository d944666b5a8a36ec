import { formatSeconds } from "@leaderlab/clock";
import { Document, isMap, isSeq } from "yaml";
import { stepsLimitMs } from "../scenarios/run-scenario.ts";
import { type Expectation, type Scenario, scenarioSchema } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";
import { measureService } from "../timeline/state/service-meter.ts";
import { toSpan } from "./incident-steps.ts";
import { longestWindowMs, type SearchRun } from "./worst-case-search.ts";

/**
 * Returns the text of a scenario file that repeats a run of the search. The file is played once
 * here, and expects its split brain or, without one, its downtime, with a tolerance for real
 * programs.
 */
export async function formatRunFile({ scenario, seed }: Pick<SearchRun, "scenario" | "seed">) {
  const run = await ScenarioRun.start({ scenario, seed });
  await run.runToEnd(stepsLimitMs);
  const { figure, expectation } = describeHarm(run, scenario);
  const { version, scenario: name, title, about: _, steps, expect: __, ...settings } = scenario;
  const file = {
    version,
    scenario: `${name}-worst`,
    title,
    about: `One run of the search for the worst case. With --seed ${seed}, it predicts ${figure}.`,
    ...withoutDefaults(settings),
    steps,
    expect: [expectation],
  };
  const document = new Document(file, { aliasDuplicateObjects: false });
  for (const list of [document.get("steps"), document.get("expect")]) {
    for (const item of isSeq(list) ? list.items : []) if (isMap(item)) item.flow = true;
  }
  return document.toString({ lineWidth: 0 });
}

function describeHarm(
  { events, nowMs }: ScenarioRun,
  { invoices }: Scenario,
): { readonly figure: string; readonly expectation: Expectation } {
  const overlapMs = longestWindowMs(events, "overlap", 0);
  const noLeaderMs = longestWindowMs(events, "noLeader", 0);
  const hasInvoices = invoices !== undefined && Number.isFinite(noLeaderMs);
  const [window, ms, harm] =
    overlapMs > 0
      ? (["overlap", overlapMs, "split brain"] as const)
      : hasInvoices
        ? (["noInvoice", measureService(events).longestMs(nowMs), "downtime"] as const)
        : (["noLeader", noLeaderMs, "no leader"] as const);
  if (!Number.isFinite(ms)) {
    const expectation = { event: { kind: "windowOpened", window } };
    return { figure: `${harm} until someone intervenes`, expectation };
  }
  const toleranceMs = Math.max(2000, 0.1 * ms);
  // A lower limit of zero would also hold if nothing happened.
  const minMs = Math.max(ms / 2, ms - toleranceMs);
  const toTenths = (limitMs: number) => toSpan(Math.floor(limitMs / 100) * 100);
  const lasts: [string, string] = [toTenths(minMs), toTenths(ms + toleranceMs)];
  return { figure: `${harm} for ${formatSeconds(ms, 1)}`, expectation: { window, lasts } };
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
