import { type Judgement, lndStates } from "@leaderlab/check/judge";
import { ScenarioRun, type TimedStep } from "@leaderlab/cluster/memory";
import { type Expectation, type ExpectationResult, parseSpan } from "@leaderlab/cluster/scenarios";
import { StateHistory } from "@leaderlab/cluster/state";
import type { LessonExpectation, LessonScenario } from "../lessons/lesson.ts";
import { type PlayedRun, type Recordings, TimelineRun } from "./played-run.ts";

/** Everything that determines a run. */
export interface RunSpec {
  readonly scenario: LessonScenario;
  readonly seed: number;
  /** What the user did, besides the steps of the scenario. */
  readonly steps: readonly TimedStep[];
}

/** A lesson's run: its recording, or a simulation. */
export async function startLessonRun(spec: RunSpec, recordings: Recordings): Promise<PlayedRun> {
  const { recording } = spec.scenario;
  if (recording === undefined) return startRun(spec);
  const text = recordings.get(recording);
  if (text === undefined) throw new Error(`there is no recording ${recording}`);
  return new TimelineRun(recording, text);
}

/** Starts a run. What its probes say in each state is found before, in a shell without a machine. */
export async function startRun({ scenario, seed, steps }: RunSpec): Promise<ScenarioRun> {
  const { readiness, readinessEvery, liveness, recording: _none, ...rest } = scenario;
  const periodMs = readinessEvery === undefined ? undefined : parseSpan(readinessEvery);
  return ScenarioRun.start({
    scenario: {
      ...rest,
      scenario: "run",
      title: "run",
      fabrics: ["memory"],
      expect: [],
    },
    seed,
    extraSteps: steps,
    probes: {
      readiness: readiness === undefined ? undefined : await judgeOf(readiness),
      liveness: liveness === undefined ? undefined : await judgeOf(liveness),
      ...(periodMs !== undefined && { settings: { periodMs, failureThreshold: 1 } }),
    },
  });
}

type State = (typeof lndStates)[number];

/** What a probe says in each of lnd's states. The shell is large, and only loaded for this. */
async function judgementsOf(probe: string): Promise<readonly Judgement[]> {
  const { judgeIn } = await import("@leaderlab/check/shell");
  return judgeIn(lndStates, probe);
}

/** The states in which a probe succeeds. */
export async function statesOf(probe: string): Promise<readonly State[]> {
  const judgements = await judgementsOf(probe);
  return lndStates.filter((_, index) => judgements[index] === "yes");
}

/** Whether a probe calls something whose result is not known. */
export async function isUnknown(probe: string): Promise<boolean> {
  return (await judgementsOf(probe)).includes("unknown");
}

async function judgeOf(probe: string): Promise<(state: State) => boolean> {
  const states = await statesOf(probe);
  return (state) => states.includes(state);
}

/** Checks what a lesson expects of a run. */
export async function judgeRun(
  expectations: readonly LessonExpectation[],
  run: PlayedRun,
  scenario: LessonScenario,
): Promise<readonly ExpectationResult[]> {
  const results = expectations.map(async (expectation) => {
    if ("readyIn" in expectation) return judgeProbe(expectation.readyIn, scenario);
    if ("readyAtOnce" in expectation) return judgeReady(expectation, run);
    return run.judge([expectation as Expectation]);
  });
  return (await Promise.all(results)).flat();
}

const defaultProbe = "lncli state | grep -q SERVER_ACTIVE";

async function judgeProbe(
  wanted: readonly State[],
  { readiness = defaultProbe }: LessonScenario,
): Promise<ExpectationResult> {
  const accepted = await statesOf(readiness);
  const isSame = accepted.toSorted().join() === wanted.toSorted().join();
  return {
    expectation: `the probe is ready in ${wanted.join(" and ") || "no state"}`,
    ...(!isSame && {
      problem: `passes in ${accepted.length > 2 ? `${accepted.length} states` : accepted.join(" and ") || "no state"}`,
    }),
  };
}

function judgeReady(
  { readyAtOnce: count, lasts }: Extract<LessonExpectation, { readonly readyAtOnce: number }>,
  run: PlayedRun,
): ExpectationResult {
  const longestMs = longestReady(count, run);
  const [least = 0, most = 0] = lasts.map((text) => parseSpan(text) ?? 0);
  const isMet = longestMs >= least && longestMs <= most;
  return {
    expectation: `${count} nodes are ready at once for ${lasts[0]} to ${lasts[1]}`,
    ...(!isMet && { problem: `it took ${(longestMs / 1000).toFixed(1)} s` }),
  };
}

/** The longest time in which this many nodes were ready. */
function longestReady(count: number, { events, nowMs }: PlayedRun): number {
  const history = new StateHistory();
  let sinceMs: number | undefined;
  let longestMs = 0;
  for (const event of events) {
    history.add(event);
    const isReady = (history.last.ready?.length ?? 0) >= count;
    if (isReady) sinceMs ??= event.atMs;
    else if (sinceMs !== undefined) {
      longestMs = Math.max(longestMs, event.atMs - sinceMs);
      sinceMs = undefined;
    }
  }
  return sinceMs === undefined ? longestMs : Math.max(longestMs, nowMs - sinceMs);
}
