import { setMaxListeners } from "node:events";
import type { HeldState, ProbeRun, StateVerdict, TruthTable } from "../../model/check-report.ts";
import { expectationsOf } from "../../model/deployment/expected-of.ts";
import type { Probe } from "../../model/deployment/probe.ts";
import { verdictOf } from "../../model/verdict-words.ts";
import type { HeldLab } from "../lab/held-lab.ts";
import { playedNodesFor } from "../lab/start-played-nodes.ts";
import {
  describeVariant,
  type ExecVariant,
  execVariants,
  runExec,
} from "../scripts/real-shell/exec-probe.ts";
import { ExecSandbox } from "../scripts/real-shell/exec-sandbox.ts";
import { ConcurrencyLimit } from "./concurrency-limit.ts";
import { playNetwork } from "./play-probe.ts";
import { ProbeProblem, type RunSettings, type TruthTableOptions } from "./run-settings.ts";
import { TimeoutRetries } from "./timeout-retries.ts";

/** States in which a probe mostly waits: such runs use no processor time, so they need not queue with the others. */
const waitingStates: ReadonlySet<HeldState> = new Set(["hanging", "stopped-leader", "slow"]);
const waitingAtOnce = 12;
const runsAtOnce = 4;
/** Each of them listens to the signal. */
const maxRuns = 1000;
/** Where lncli prints nothing, its builds do not differ. */
const statesWithoutResponse: ReadonlySet<HeldState> = new Set([
  "nothing-listening",
  "hanging",
  "stopped-leader",
  "tls-changed",
  "garbage",
]);

/** How long a waiter may wait by default. */
const defaultWaiterLimitMs = 10_000;

/** A run's limit: the kubelet's timeout, or the time that a waiter is given. */
export function limitOf({ role, timings }: Probe, settings: RunSettings): number {
  if (role === "waiter") return settings.waiterLimitMs ?? defaultWaiterLimitMs;
  return timings.timeoutMs * (settings.patience ?? 1);
}

/**
 * Runs a probe against every state, states side by side; one without a command is played in memory. Rejects with a
 * ProbeProblem when it cannot be run here, and with the signal's reason when it aborts.
 *
 * A run is late at the probe's own limit. Since a machine that is busy with this very table would make any probe late,
 * such a run counts only when it is late again while no other is under way.
 */
export async function truthTable(
  probe: Probe,
  lab: HeldLab,
  options: TruthTableOptions,
): Promise<TruthTable> {
  const { action, role } = probe;
  if (action.kind !== "exec")
    return playedTable(probe, await playNetwork(action, playedNodesFor()), options);
  const { lncli } = options;
  const shells = options.shells?.length ? options.shells : (["dash"] as const);
  const { command } = action;
  const variants = execVariants(command, shells, lncli !== undefined);
  const limitMs = limitOf(probe, options);
  await using sandbox = await ExecSandbox.open(options);
  if (options.signal !== undefined) setMaxListeners(maxRuns, options.signal);
  const work = new ConcurrencyLimit(options.concurrency ?? runsAtOnce);
  const waiting = new ConcurrencyLimit(waitingAtOnce);
  const slowMs = probe.timings.timeoutMs;
  const retries = new TimeoutRetries();
  const rows = expectationsOf(probe.role, options.contract).map(async ({ state, expected }) => {
    const node = await lab.node(state, { slowMs });
    const limit = waitingStates.has(state) ? waiting : work;
    const runs = planOf(node, variants).map(({ name, ports, variant }) => {
      const once = async (): Promise<ProbeRun> => ({
        variant: name,
        ...(await runExec(
          sandbox,
          command,
          { node, ports, limitMs, variant, isLoop: role === "waiter" },
          options,
        )),
      });
      return limit.take(async () =>
        isDoubtful(probe, state, expected)
          ? retries.toRetriable(await once(), once)
          : { run: await once() },
      );
    });
    return { state, expected, runs: await allOf(runs) };
  });
  const settled = await allOf(rows);
  await retries.settle();
  refuseMissing(settled.flatMap(({ runs }) => runs.map(({ run }) => run)));
  return {
    probe: probe.name,
    role: probe.role,
    rows: settled.map(({ state, expected, runs: retriable }) => {
      const runs = retriable.map(({ run }) => run);
      return { state, expected, runs, verdict: verdictOf(runs) };
    }),
  };
}

/** The table of a probe that the kubelet makes itself. */
function playedTable(
  { name, role }: Probe,
  outcomes: Awaited<ReturnType<typeof playNetwork>>,
  { contract }: TruthTableOptions,
): TruthTable {
  const rows = expectationsOf(role, contract).map(({ state, expected }) => {
    const { isSuccess = false, detail = "" } = outcomes.get(state) ?? {};
    const outcome = isSuccess ? ("success" as const) : ("failure" as const);
    const output = detail.slice(0, 1000);
    const runs = [{ variant: "", outcome, exitCode: null, durationMs: 0, output }];
    return { state, expected, runs, verdict: verdictOf(runs) };
  });
  return { probe: name, role, rows };
}

/** A shell's exit code when it does not find the program. */
const noSuchProgram = 127;

/** A table in which every run lacked a program has no result for the probe. */
function refuseMissing(runs: readonly ProbeRun[]): void {
  const [first] = runs;
  if (first === undefined || runs.some(({ exitCode }) => exitCode !== noSuchProgram)) return;
  throw new ProbeProblem(
    `the probe exits with 127 in every state, because a program is missing here: ${first.output}`,
  );
}

/**
 * Whether a run may have been late only because others ran at the same time. A waiter may be late for good reasons,
 * unless it should have continued.
 */
function isDoubtful(
  { role }: Probe,
  state: HeldState,
  expected: StateVerdict["expected"],
): boolean {
  return !waitingStates.has(state) && (role !== "waiter" || expected === "yes");
}

/** Waits for all promises to settle before it rejects, so that no work continues after the error is reported. */
async function allOf<T>(promises: readonly Promise<T>[]): Promise<readonly T[]> {
  const settled = await Promise.allSettled(promises);
  return settled.map((one) => {
    if (one.status === "rejected") throw one.reason;
    return one.value;
  });
}

/** Every variant at the node, and the first one also with its other builds of lncli. */
function planOf(node: Awaited<ReturnType<HeldLab["node"]>>, variants: readonly ExecVariant[]) {
  const [first, ...others] = variants;
  if (first === undefined) return [];
  const guises = node.guises.length === 0 ? [{ name: "", ports: node.ports }] : node.guises;
  const named = (variant: ExecVariant, guise: string) =>
    [describeVariant(variant), guise].filter((part) => part !== "").join(", ");
  return [
    ...guises.map(({ name, ports }) => ({ name: named(first, name), ports, variant: first })),
    ...others
      .filter(({ spaces }) => spaces === 2 || !statesWithoutResponse.has(node.state))
      .map((variant) => ({ name: describeVariant(variant), ports: node.ports, variant })),
  ];
}
