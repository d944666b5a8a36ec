import { setMaxListeners } from "node:events";
import {
  getSharedNodePool,
  type HeldLab,
  type HeldNode,
  runNetworkProbeInAllStates,
} from "@leaderlab/check-held-nodes";
import {
  combineRuns,
  getExpectedResults,
  type HeldState,
  type Probe,
  type ProbeRun,
  type StateVerdict,
  type TruthTable,
} from "@leaderlab/check-model";
import { ConcurrencyLimit } from "@leaderlab/check-shell";
import { requirePosix } from "@leaderlab/files/system";
import { ProbeError, type RunSettings, type TruthTableOptions } from "../common/run-settings.ts";
import {
  describeVariant,
  type ExecVariant,
  execVariants,
  runExec,
} from "../real-shell/exec-probe.ts";
import { ExecSandbox } from "../real-shell/exec-sandbox.ts";
import { TimeoutRetries } from "./timeout-retries.ts";

/** In these states a probe mostly waits and uses no CPU, so they have a separate concurrency limit. */
const waitingStates: ReadonlySet<HeldState> = new Set(["hanging", "stopped-leader", "slow"]);
const maxWaitingRuns = 12;
const defaultConcurrency = 4;
/** The listener limit for the signal, since every run subscribes to it. */
const maxSignalListeners = 1000;
/** States in which lncli prints no JSON, so its spacing does not matter. */
const statesWithoutResponse: ReadonlySet<HeldState> = new Set([
  "nothing-listening",
  "hanging",
  "stopped-leader",
  "tls-changed",
  "garbage",
]);

const defaultWaiterLimitMs = 10_000;

/** Returns the timeout of a run: the probe's own, or the time that a waiter is given. */
export function getRunTimeout({ role, timings }: Probe, settings: RunSettings): number {
  if (role === "waiter") return settings.waiterLimitMs ?? defaultWaiterLimitMs;
  return timings.timeoutMs * (settings.patience ?? 1);
}

/**
 * Runs a probe against every state concurrently: an exec probe in real shells on this machine, any
 * other in memory. Rejects with a ProbeError if it cannot run here, and with the signal's reason
 * when it aborts.
 *
 * The load of these runs could make any probe time out, so a timeout counts only if it happens
 * again when the run is repeated alone.
 */
export async function truthTable(
  probe: Probe,
  lab: HeldLab,
  options: TruthTableOptions,
): Promise<TruthTable> {
  const { action, role } = probe;
  if (action.kind !== "exec") {
    const outcomes = await runNetworkProbeInAllStates(action, getSharedNodePool());
    return buildNetworkTable(probe, outcomes, options);
  }
  requirePosix("a real shell", "Leave out --shell to use the virtual one.");
  const { lncli } = options;
  const shells = options.shells?.length ? options.shells : (["dash"] as const);
  const { command } = action;
  const variants = execVariants(command, shells, lncli !== undefined);
  const limitMs = getRunTimeout(probe, options);
  await using sandbox = await ExecSandbox.open(options);
  if (options.signal !== undefined) setMaxListeners(maxSignalListeners, options.signal);
  const activeRunLimit = new ConcurrencyLimit(options.concurrency ?? defaultConcurrency);
  const waitingRunLimit = new ConcurrencyLimit(maxWaitingRuns);
  const slowMs = probe.timings.timeoutMs;
  const retries = new TimeoutRetries();
  const rows = getExpectedResults(probe.role, options.contract).map(async ({ state, expected }) => {
    const node = await lab.node(state, { slowMs });
    const limit = waitingStates.has(state) ? waitingRunLimit : activeRunLimit;
    const runs = planRuns(node, variants).map(({ name, ports, variant }) => {
      const runOptions = { node, ports, limitMs, variant, isLoop: role === "waiter" };
      const runOnce = async (): Promise<ProbeRun> => ({
        variant: name,
        ...(await runExec(sandbox, command, runOptions, options)),
      });
      return limit.take(async () =>
        shouldRetryTimeout(probe, state, expected)
          ? retries.toRetriable(await runOnce(), runOnce)
          : { run: await runOnce() },
      );
    });
    return { state, expected, runs: await allSettledOrThrow(runs) };
  });
  const settled = await allSettledOrThrow(rows);
  await retries.settle();
  assertProgramsFound(settled.flatMap(({ runs }) => runs.map(({ run }) => run)));
  return {
    probe: probe.name,
    role: probe.role,
    rows: settled.map(({ state, expected, runs: retriable }) => {
      const runs = retriable.map(({ run }) => run);
      return { state, expected, runs, verdict: combineRuns(runs) };
    }),
  };
}

function buildNetworkTable(
  { name, role }: Probe,
  outcomes: Awaited<ReturnType<typeof runNetworkProbeInAllStates>>,
  { contract }: TruthTableOptions,
): TruthTable {
  const rows = getExpectedResults(role, contract).map(({ state, expected }) => {
    const { isSuccess = false, detail = "" } = outcomes.get(state) ?? {};
    const outcome = isSuccess ? ("success" as const) : ("failure" as const);
    const output = detail.slice(0, 1000);
    const runs = [{ variant: "", outcome, exitCode: null, durationMs: 0, output }];
    return { state, expected, runs, verdict: combineRuns(runs) };
  });
  return { probe: name, role, rows };
}

/** A shell's exit code when it does not find the program. */
const commandNotFound = 127;

/** Throws if a missing program made every run fail, since the table would be meaningless. */
function assertProgramsFound(runs: readonly ProbeRun[]): void {
  const [first] = runs;
  if (first === undefined || runs.some(({ exitCode }) => exitCode !== commandNotFound)) return;
  throw new ProbeError(
    `the probe exits with 127 in every state, because a program is missing here: ${first.output}; install it, or correct its path`,
  );
}

function shouldRetryTimeout(
  { role }: Probe,
  state: HeldState,
  expected: StateVerdict["expected"],
): boolean {
  return !waitingStates.has(state) && (role !== "waiter" || expected === "yes");
}

/** Like `Promise.all`, but rejects only after every promise has settled, so no work is left running. */
async function allSettledOrThrow<T>(promises: readonly Promise<T>[]): Promise<readonly T[]> {
  const settled = await Promise.allSettled(promises);
  return settled.map((item) => {
    if (item.status === "rejected") throw item.reason;
    return item.value;
  });
}

function planRuns(node: HeldNode, variants: readonly ExecVariant[]) {
  const [first, ...others] = variants;
  if (first === undefined) return [];
  const stateVariants = node.guises.length === 0 ? [{ name: "", ports: node.ports }] : node.guises;
  const formatRunName = (variant: ExecVariant, stateVariant: string) =>
    [describeVariant(variant), stateVariant].filter((part) => part !== "").join(", ");
  return [
    ...stateVariants.map(({ name, ports }) => ({
      name: formatRunName(first, name),
      ports,
      variant: first,
    })),
    ...others
      .filter(({ spaces }) => spaces === 2 || !statesWithoutResponse.has(node.state))
      .map((variant) => ({ name: describeVariant(variant), ports: node.ports, variant })),
  ];
}
