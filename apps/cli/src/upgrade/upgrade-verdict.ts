import type { MethodUsage } from "@leaderlab/lnd-lightning";
import { visibleText } from "@leaderlab/text";
import type { UpgradeRefusal } from "./refusals.ts";

/** The outcome of one run, and the calls it made to nodes of that run's version. */
export interface RunSummary {
  readonly version: string;
  /** Such as `simulated lnd 0.22.0`, or `real lnd 0.22.0 (PATH)`. */
  readonly program: string;
  readonly isReal: boolean;
  /** False for a real lnd whose release leaderlab does not know. */
  readonly hasApiHistory: boolean;
  readonly passed: boolean;
  /** How the program failed, such as `exit code 1`. */
  readonly failure: string | undefined;
  readonly calls: number;
  readonly succeeded: number;
  readonly methods: readonly MethodUsage[];
  /**
   * Calls to nodes that the program pinned to another version, or that it simulated in a run on
   * real lnd. They prove nothing about this run's lnd.
   */
  readonly otherVersionCalls: number;
  /** The error from reading the usage reports of nodes that the program started itself. */
  readonly usageError?: string;
}

/** The verdict of `leaderlab upgrade`. `works` is a pass and `breaks` is a failure. */
export interface Verdict {
  readonly verdict: "works" | "breaks" | "inconclusive";
  /** Names the missing evidence if the verdict is inconclusive. */
  readonly reason?: keyof typeof evidenceChecks | "failsOnBoth";
  readonly summary: string;
}

interface Runs {
  readonly from: RunSummary;
  readonly to: RunSummary;
  readonly refusals: readonly UpgradeRefusal[];
}

const disableCacheAdvice =
  "If your test runner caches results, disable that (go test -count=1, turbo --force).";

/** Each check explains what evidence is missing, or returns undefined. The first problem is reported. */
const evidenceChecks = {
  unreadableUsage({ from, to }: Runs) {
    const error = to.usageError ?? from.usageError;
    if (error === undefined) return undefined;
    return `The calls to a node that the program started were not recorded (${error}). Check that the temporary folder has free space and that the program does not clear it.`;
  },
  noCalls({ from, to }: Runs) {
    // A program that needs the new version may fail on the old one before its first call.
    const idleRun = (to.passed && !from.passed ? [to] : [to, from]).find(
      ({ calls, methods, otherVersionCalls }) =>
        calls === 0 || (otherVersionCalls > 0 && methods.every(isReadinessCheck)),
    );
    if (idleRun === undefined) return undefined;
    if (idleRun.otherVersionCalls > 0 && idleRun.isReal) {
      return `The run on real lnd ${idleRun.version} only called other nodes. Start the program's nodes with startLab or leaderlab up, and do not set their option real.`;
    }
    if (idleRun.otherVersionCalls > 0) {
      return `The run on lnd ${idleRun.version} only called nodes of other versions. Remove the version option from startLab, startLnd or leaderlab lnd.`;
    }
    return from.calls + to.calls === 0
      ? "The program never called a node. Point it at LND_GRPC_HOST, or set its own variables with --env."
      : `The program made no calls to lnd ${idleRun.version}. ${idleRun.passed ? disableCacheAdvice : "Check its output to see why it stopped early."}`;
  },
  notSimulated({ from, to }: Runs) {
    // A rejection that the program survived on the old version does not explain a new failure.
    const toleratedMethods = from.passed && !to.passed ? from.methods.filter(isNotSimulated) : [];
    // Beside a real lnd, the simulation's gaps can only explain a failure of the first run.
    const names = listMethods(
      (to.isReal && !from.passed ? from : to).methods.filter(
        (method) =>
          isNotSimulated(method) && !toleratedMethods.some(({ name }) => name === method.name),
      ),
    );
    if (names === "") return undefined;
    return `leaderlab does not simulate some of the program's calls to ${names} (see docs/fidelity.md). Skip the tests that make them, or give --from and --to folders with real lnd.`;
  },
  noSuccessfulCalls({ to }: Runs) {
    // State and WalletUnlocker need no macaroon, so they succeed even if all other calls are rejected.
    const otherMethods = to.methods.filter(
      ({ name }) => !/^lnrpc\.(State|WalletUnlocker)\./.test(name),
    );
    const relevantMethods = otherMethods.length > 0 ? otherMethods : to.methods;
    if (!to.passed || relevantMethods.some(({ succeeded }) => succeeded > 0)) return undefined;
    return `The program passed, but none of its calls to ${listMethods(relevantMethods) || "a node"} succeeded on lnd ${to.version}. Check that it sends LND_MACAROON_HEX, and that it does not ignore errors.`;
  },
  ignoredErrors({ from, to, refusals }: Runs) {
    const refused = refusals.find(({ isNew }) => isNew);
    if (to.passed && refused !== undefined)
      return `The program passed, but lnd ${to.version} refused ${visibleText(refused.name)}, which ${from.version} did not. Stop using that, or make the tests check the result.`;
    const regressedMethods = to.methods.filter(
      ({ name, succeeded, failed }) => succeeded === 0 && failed > 0 && hasSucceeded(from, name),
    );
    if (!to.passed || regressedMethods.length === 0) return undefined;
    return `The program passed, but its calls to ${listMethods(regressedMethods)} succeeded only on lnd ${from.version}. Make the tests check those results.`;
  },
  partialRun({ from, to }: Runs) {
    const skippedMethods = from.methods.filter(
      ({ name, succeeded }) => succeeded > 0 && !to.methods.some((other) => other.name === name),
    );
    const unexplainedMethods = findUnreplacedMethods(skippedMethods, { from, to });
    if (!to.passed || unexplainedMethods.length === 0) return undefined;
    return `The program called ${listMethods(unexplainedMethods)} on lnd ${from.version} but not on ${to.version}. ${disableCacheAdvice}`;
  },
};

/** Decides whether the upgrade is safe. `usesRemovedApi` is true if, by the API history, the second run used something that was removed. */
export function decideVerdict(runs: Runs, usesRemovedApi: boolean): Verdict {
  const { from, to } = runs;
  const breaks = {
    verdict: "breaks",
    summary: `The upgrade to lnd ${to.version} breaks the program.`,
  } as const;
  const hasLostMethod = runs.refusals.some(
    ({ kind, method = "", isNew }) => isNew && kind !== "field" && hasSucceeded(from, method),
  );
  if (usesRemovedApi || hasLostMethod) {
    if (from.passed && !to.passed) return breaks;
    const loss =
      hasLostMethod || to.hasApiHistory
        ? `lnd ${to.version} no longer has`
        : "an earlier release of lnd removed";
    return { verdict: "breaks", summary: `The program uses something that ${loss}.` };
  }
  for (const reason of Object.keys(evidenceChecks) as (keyof typeof evidenceChecks)[]) {
    const problem = evidenceChecks[reason](runs);
    if (problem !== undefined) return inconclusive(reason, problem);
  }
  if (to.passed) return { verdict: "works", summary: describePass(runs) };
  if (from.passed) return breaks;
  return inconclusive(
    "failsOnBoth",
    `The program fails on both versions. Make it pass on ${from.version} first.`,
  );
}

function inconclusive(reason: NonNullable<Verdict["reason"]>, problem: string): Verdict {
  return { verdict: "inconclusive", reason, summary: `Inconclusive. ${problem}` };
}

function describePass({ from, to }: Runs): string {
  const exercisedMethods = to.methods.filter(({ succeeded }) => succeeded > 0);
  const failedMethods = to.methods.filter(({ succeeded }) => succeeded === 0);
  return [
    `The program ${to.hasApiHistory ? "works" : "passed"} on lnd ${to.version}: ${to.succeeded} of ${to.calls} calls succeeded, to ${listMethods(exercisedMethods)}.`,
    ...(failedMethods.length > 0 ? [`No call to ${listMethods(failedMethods)} succeeded.`] : []),
    // Polling and retries make the counts vary, so a large drop is only a hint.
    ...(from.calls > 2 * to.calls
      ? [`The run on ${from.version} made ${from.calls} calls. ${disableCacheAdvice}`]
      : []),
    ...(to.otherVersionCalls > 0
      ? [`Calls to nodes of other versions (${to.otherVersionCalls}) were not counted.`]
      : []),
    ...(from.passed ? [] : [`It fails on ${from.version}, so upgrade lnd before you deploy it.`]),
  ].join(" ");
}

/**
 * Returns the methods that the second run no longer called and did not replace. A method with an
 * official replacement counts as replaced if that replacement got more calls. Every other method
 * must be matched by one newly used method.
 */
function findUnreplacedMethods(
  skippedMethods: readonly MethodUsage[],
  { from, to }: Pick<Runs, "from" | "to">,
): readonly MethodUsage[] {
  const isReplaced = ({ replacement = "" }: MethodUsage) =>
    countSuccesses(to, replacement) > countSuccesses(from, replacement);
  const isNew = ({ name, succeeded }: MethodUsage) => succeeded > 0 && !hasSucceeded(from, name);
  const isOfficialReplacement = ({ name }: MethodUsage) =>
    skippedMethods.some(({ replacement }) => replacement === name);
  const newlyUsed = to.methods.filter(
    (method) => isNew(method) && !isReadinessCheck(method) && !isOfficialReplacement(method),
  );
  const otherMethods = skippedMethods.filter(({ replacement }) => replacement === undefined);
  return skippedMethods.filter((method) =>
    otherMethods.includes(method) ? otherMethods.length > newlyUsed.length : !isReplaced(method),
  );
}

function isReadinessCheck({ name }: MethodUsage): boolean {
  return name.startsWith("lnrpc.State.");
}

function isNotSimulated({ notSimulated }: MethodUsage): boolean {
  return notSimulated > 0;
}

function countSuccesses({ methods }: RunSummary, name: string): number {
  return methods.find((method) => method.name === name)?.succeeded ?? 0;
}

function hasSucceeded(run: RunSummary, name: string): boolean {
  return countSuccesses(run, name) > 0;
}

const maxListedMethods = 8;

/** Lists methods without their package, such as `Lightning.GetInfo`. The JSON report has all of them in full. */
function listMethods(methods: readonly MethodUsage[]): string {
  const names = methods.slice(0, maxListedMethods).map(({ name }) => name.replace(/^\w+\./, ""));
  const omitted = methods.length - names.length;
  return `${names.join(", ")}${omitted > 0 ? ` and ${omitted} more` : ""}`;
}
