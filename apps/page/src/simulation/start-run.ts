import type { ProbeVerdict } from "@leaderlab/check-shell";
import { formatSeconds, parseDuration } from "@leaderlab/clock";
import { StateHistory } from "@leaderlab/cluster-core/state";
import {
  ScenarioRun,
  type ScenarioRunOptions,
  type TimedStep,
} from "@leaderlab/experiments/memory";
import type { Expectation, ExpectationResult } from "@leaderlab/experiments/scenarios";
import { lndStates, recommendedProbe } from "@leaderlab/lnd-timing";
import type { LessonExpectation, LessonScenario } from "../lessons/lesson.ts";
import { defaultProbe } from "../view/probe-request.ts";
import { type Recordings, type RunHandle, TimelineRun } from "./run-handle.ts";

/** Everything that determines a run. */
export interface RunSpec {
  readonly scenario: LessonScenario;
  readonly seed: number;
  /** The user's actions, in addition to the scenario's steps. */
  readonly steps: readonly TimedStep[];
  /** Whether to record the mechanism behind the events, which does not change the run. */
  readonly traces?: boolean;
}

/** Starts a lesson's run, from its recording if it has one. */
export async function startLessonRun(spec: RunSpec, recordings: Recordings): Promise<RunHandle> {
  const { recording } = spec.scenario;
  if (recording === undefined) return startRun({ ...spec, traces: true });
  const text = recordings.get(recording);
  if (text === undefined) throw new Error(`there is no recording ${recording}`);
  return new TimelineRun(recording, text);
}

/** Starts a run. Each probe's result per wallet state is computed beforehand in a virtual shell. */
export async function startRun(
  spec: RunSpec,
  onLog?: ScenarioRunOptions["onLog"],
): Promise<ScenarioRun> {
  const { scenario, seed, steps, traces = false } = spec;
  const { readiness, readinessEvery, liveness, recording: _recording, ...rest } = scenario;
  const periodMs = readinessEvery === undefined ? undefined : parseDuration(readinessEvery);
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
    onLog,
    traces,
    tracesEtcd: !scenario.startsNodes,
    probes: {
      readiness: readiness === undefined ? undefined : await compileProbe(readiness),
      liveness: liveness === undefined ? undefined : await compileProbe(liveness),
      ...(periodMs !== undefined && { settings: { periodMs, failureThreshold: 1 } }),
    },
  });
}

type State = (typeof lndStates)[number];

/** A probe that takes longer than the timeout which the course recommends fails. */
const { timeoutMs } = recommendedProbe.timings;

/** The last evaluation, because callers ask several questions about one probe. */
let evaluated: { readonly probe: string; readonly judgements: readonly ProbeVerdict[] } | undefined;

/** Evaluates a probe in each wallet state. The shell is large, so it loads on first use. */
async function evaluateProbe(probe: string): Promise<readonly ProbeVerdict[]> {
  const { judgeIn } = await import("@leaderlab/check-shell/judge-in");
  if (evaluated?.probe !== probe)
    evaluated = { probe, judgements: await judgeIn(lndStates, probe, { timeoutMs }) };
  return evaluated.judgements;
}

/** Returns the states in which a probe succeeds. */
export async function findPassingStates(probe: string): Promise<readonly State[]> {
  const judgements = await evaluateProbe(probe);
  return lndStates.filter((_, index) => judgements[index] === "yes");
}

/** Throws a message for the reader if the virtual shell cannot run a probe. */
export async function validateProbe(probe: string): Promise<void> {
  if (!(await evaluateProbe(probe)).includes("unknown")) return;
  const { findSyntaxError } = await import("@leaderlab/check-shell/judge-in");
  const syntaxError = await findSyntaxError(probe);
  throw new Error(
    syntaxError === undefined
      ? "This command calls a program that the page does not have. Use lncli or curl with grep, jq, sed, awk or test."
      : `The shell can't parse this command: ${syntaxError}.`,
  );
}

async function compileProbe(probe: string): Promise<(state: State) => boolean> {
  const states = await findPassingStates(probe);
  return (state) => states.includes(state);
}

/** Checks a lesson's expectations against a run. */
export async function judgeRun(
  expectations: readonly LessonExpectation[],
  run: RunHandle,
  scenario: LessonScenario,
): Promise<readonly ExpectationResult[]> {
  const results = expectations.map(async (expectation) => {
    if ("readyIn" in expectation) return judgeProbe(expectation.readyIn, scenario);
    if ("notLiveIn" in expectation) return judgeLiveness(expectation.notLiveIn, scenario);
    if ("readyAtOnce" in expectation) return judgeReady(expectation, run);
    return run.judge([expectation as Expectation]);
  });
  return (await Promise.all(results)).flat();
}

async function judgeProbe(
  expected: readonly State[],
  { readiness = defaultProbe }: LessonScenario,
): Promise<ExpectationResult> {
  const passingStates = await findPassingStates(readiness);
  const matchesExpected = passingStates.toSorted().join() === expected.toSorted().join();
  return {
    expectation: `the probe is ready in ${expected.join(" and ") || "no state"}`,
    ...(!matchesExpected && {
      problem: `passes in ${passingStates.length > 2 ? `${passingStates.length} states` : passingStates.join(" and ") || "no state"}`,
    }),
  };
}

async function judgeLiveness(
  states: readonly (State | "hanging")[],
  { liveness = "" }: LessonScenario,
): Promise<ExpectationResult> {
  const { judgeIn } = await import("@leaderlab/check-shell/judge-in");
  const passes = (await judgeIn(states, liveness, { timeoutMs })).includes("yes");
  return {
    expectation: `the liveness probe fails in ${states.join(" and ")}`,
    ...(passes && { problem: "it passes" }),
  };
}

function judgeReady(
  { readyAtOnce: count, lasts }: Extract<LessonExpectation, { readonly readyAtOnce: number }>,
  run: RunHandle,
): ExpectationResult {
  const longestMs = longestReadyPeriodMs(count, run);
  const [minMs = 0, maxMs = 0] = lasts.map((text) => parseDuration(text) ?? 0);
  const isMet = longestMs >= minMs && longestMs <= maxMs;
  return {
    expectation: `${count} nodes are ready at once for ${lasts[0]} to ${lasts[1]}`,
    ...(!isMet && { problem: `it took ${formatSeconds(longestMs, 1)}` }),
  };
}

/** Returns the longest period in which at least `count` nodes were ready. */
function longestReadyPeriodMs(count: number, { events, nowMs }: RunHandle): number {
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
