import {
  applyProfile,
  describeShutdown,
  hasHandover,
  lndStates,
  minWatchdogTtlSeconds,
  noticeMs,
  noticesInTime,
  recommendedProbe,
  seconds,
  type TableKind,
  type TimingSettings,
  tableCaveats,
  takeoverRange,
  timingCaveats,
  toleratedOutageMs,
} from "@leaderlab/lnd-timing";
import { program } from "@leaderlab/text";
import type { Harm } from "../view/harm.ts";
import { isImageError, type ProbeVerdict } from "./judge-probe.ts";
import { findWorstFault, upperBoundMs } from "./worst-run.ts";

/** The answer to one question, with at most one fix. */
export interface Answer {
  /** The short answer, such as "No", without a full stop. */
  readonly lead: string;
  /** The explanation, in whole sentences. */
  readonly rest: string;
  readonly isProblem: boolean;
  /** What the figures leave out. */
  readonly caveat?: string | undefined;
  readonly fix?: string | undefined;
}

const missingProgramRule = "PROBE004";
const missingTimeoutRule = "PROBE017";

/** `check` may advise wget to fit a short timeout. The page advises the probe that the course teaches. */
const lncliAdvice = `Use lncli, which the image has: ${recommendedProbe.command}. Set timeoutSeconds: ${recommendedProbe.timings.timeoutMs / 1000}.`;

/** Answers "Does your probe find the leader?" with the verdict of `check`. */
export function answerProbe(probe: ProbeVerdict | undefined): Answer {
  if (probe === undefined) {
    return {
      lead: "No",
      rest: "Without a probe, clients are sent to every running node, standbys included.",
      isProblem: true,
      fix: `Add a probe that runs ${recommendedProbe.command}.`,
    };
  }
  if (probe.syntaxError !== undefined)
    return { lead: "No", rest: `The shell can't parse it: ${probe.syntaxError}.`, isProblem: true };
  const answer = describeVerdict(probe);
  if (!probe.assumesCurl || probe.outcome === "could-not-run") return answer;
  return {
    ...answer,
    ...(!answer.isProblem && { lead: `${answer.lead}, if your image has curl` }),
    caveat: "lnd's own image has no curl since 0.21.",
    fix: lncliAdvice,
  };
}

function chooseFix({ finding, ownLimitSeconds, usesWget }: ProbeVerdict): string | undefined {
  if (finding?.rule === missingTimeoutRule && ownLimitSeconds !== undefined)
    return `Set timeoutSeconds: ${ownLimitSeconds + 1}, so that the probe's own limit ends it first.`;
  const advisesWget = !usesWget && /\bwget\b/.test(finding?.advice ?? "");
  return finding?.rule === missingProgramRule || advisesWget ? lncliAdvice : finding?.advice;
}

function describeVerdict(probe: ProbeVerdict): Answer {
  const { outcome, finding } = probe;
  const states = selectStates(probe);
  // The page has none of the command's flags.
  const message = finding?.message.replace(/, so that is an error only if you pass --.*/, "");
  const reason = finding && `The reason: ${message} (${finding.rule}).`;
  const fix = chooseFix(probe);
  if (probe.ignoresLnd) {
    const rest = "It has no command that queries lnd, so it can't tell the leader from a standby.";
    return { lead: "No", rest, isProblem: true, fix: lncliAdvice };
  }
  if (outcome === "broken") {
    const passesOnStandby = states.some((row) => row.state === "WAITING_TO_START" && row.isWrong);
    const lead = passesOnStandby ? "No, it sends clients to standbys" : "No";
    return {
      lead,
      rest: reason ?? "It is wrong in the marked states.",
      isProblem: true,
      fix,
    };
  }
  if (outcome === "could-not-run") {
    return {
      lead: "Unknown",
      rest: "This page could not run it against lnd, because it has only lncli, curl, common shell tools and lnd's default ports.",
      isProblem: true,
      fix: `Run “${program} check” on your deployment's files.`,
    };
  }
  if (reason !== undefined)
    return { lead: "Yes, with a caveat", rest: reason, isProblem: false, fix };
  return { lead: "Yes", rest: "It passes only on a leader that serves.", isProblem: false };
}

/** Plain words for those of `check`'s states that are not lnd's own. */
const stateLabels: Readonly<Record<string, string>> = {
  "nothing-listening": "lnd is down",
  hanging: "lnd hangs",
  "stopped-leader": "frozen leader",
  "tls-changed": "new certificate",
  garbage: "invalid reply",
  slow: "slow reply",
};

/** Returns the states to show: lnd's own, and any other in which the probe is wrong. */
export function selectStates(probe: ProbeVerdict) {
  return getStatesInImage(probe)
    .filter(({ state, isWrong }) => isWrong || lndStates.some((own) => own === state))
    .map((row) => ({ ...row, state: stateLabels[row.state] ?? row.state }));
}

/**
 * Returns the probe's results in its container. `check` runs it in a shell that always has curl and
 * pipefail, so those results do not apply if the container lacks one of them.
 */
function getStatesInImage({ finding, states }: ProbeVerdict): ProbeVerdict["states"] {
  if (finding === undefined || !isImageError(finding)) return states;
  // A script that ignores the missing program's error has results that `check` does not report.
  if (finding.states?.includes("nothing-listening")) return [];
  return states.map(({ state }) => ({ state, verdict: "no", isWrong: state === "SERVER_ACTIVE" }));
}

/** Answers "How long is a failover?" with the bounds of `timing`. */
export function answerFailover(settings: TimingSettings, tables: TableKind): Answer {
  const outageMs = upperBoundMs(settings, "outageAfterCrash");
  const leaseEnd = seconds(upperBoundMs(settings, "leaseEnd"));
  const takeover = seconds(takeoverRange(settings).maxMs);
  const probeLag = seconds(upperBoundMs(settings, "outageSeen") - outageMs);
  return {
    lead: `Up to ${seconds(outageMs)} after a crash`,
    rest: [
      `The lease expires within ${leaseEnd}, and a standby takes over in ${takeover}.`,
      `A probe then needs up to ${probeLag} to notice.`,
      ...describeHandover(settings),
    ].join(" "),
    isProblem: false,
    caveat: tableCaveats[tables],
  };
}

/** Returns the same cluster with every safeguard, which an lnd.conf cannot show, if it can have them. */
function withHandover(settings: TimingSettings): TimingSettings | undefined {
  const guarded = { ...settings, watchdog: true, handover: true };
  return hasHandover(guarded) && settings.ttlSeconds >= minWatchdogTtlSeconds ? guarded : undefined;
}

function describeHandover(settings: TimingSettings): readonly string[] {
  const guarded = withHandover(settings);
  if (guarded === undefined) return [];
  const afterExit = seconds(upperBoundMs(guarded, "outageAfterStop"));
  const afterLoss = seconds(upperBoundMs(guarded, "outageAfterCrash"));
  return [
    `With the watchdog's handover and the fence, a planned stop or a crash of lnd costs up to ${afterExit}, and a lost machine ${afterLoss}.`,
  ];
}

/** Answers "Can two nodes lead at once, and what prevents that?" with the bounds of `timing`. */
export function answerSplitBrain(settings: TimingSettings): Answer {
  const { broke, splitBrainMs } = findWorstFault(settings);
  const caveat = [
    describeShutdown(settings),
    ...(settings.database === "postgres" ? [timingCaveats.postgres] : []),
  ].join(" ");
  if (splitBrainMs === Number.POSITIVE_INFINITY) {
    return {
      lead: "Yes, forever",
      rest: "With 0 attempts, a leader never checks whether it still leads.",
      isProblem: true,
      caveat,
      fix: `Set healthcheck.leader.attempts=1. ${describeSafeguards(settings)}`,
    };
  }
  const [when, cause] =
    broke === "cut"
      ? [
          "in a partition",
          "A leader that is partitioned from etcd is slow to notice, and slow to exit.",
        ]
      : [
          "after a freeze or an etcd outage",
          "A leader that has lost its key serves until its next leader check.",
        ];
  return {
    lead: `Yes, for up to ${seconds(splitBrainMs)} ${when}`,
    rest: cause,
    isProblem: true,
    caveat,
    fix: describeSafeguards(settings),
  };
}

function describeSafeguards(settings: TimingSettings): string {
  const guarded = applyProfile({
    ...settings,
    database: "postgres",
    watchdog: true,
    handover: true,
  });
  const splitBrain = seconds(findWorstFault(guarded).splitBrainMs);
  return [
    "Run lnd under the watchdog, which kills a node that loses its key.",
    `In the recommended cluster, split brain then lasts up to ${splitBrain} after a freeze.`,
    timingCaveats.watchdog,
  ].join(" ");
}

/** Returns what a lease costs and what it buys, with the other settings unchanged. */
export function weighLease(settings: TimingSettings, ttlSeconds: number) {
  const changed = { ...settings, ttlSeconds };
  return {
    harm: {
      downtime: { ms: upperBoundMs(changed, "outageAfterCrash"), bound: "upper" },
      splitBrain: { ms: upperBoundMs(changed, "overlapCut"), bound: "upper" },
    } satisfies Harm,
    /** A shorter etcd outage causes no split brain. */
    safeOutageMs: toleratedOutageMs(changed),
  };
}

/**
 * Says whether a lease outlasts the leader check, as `timing` does. A check that is turned off is
 * judged with the one attempt that the fix asks for.
 */
export function describeConflict(settings: TimingSettings, ttlSeconds: number) {
  const { attempts } = settings.leaderCheck;
  const election = {
    ttlSeconds,
    leaderCheck: { ...settings.leaderCheck, attempts: attempts || 1 },
  };
  const subject = attempts > 0 ? "These settings" : "With 1 attempt, these settings";
  const notice = seconds(noticeMs(election));
  if (noticesInTime(election)) {
    const text = `${subject} do not conflict: a leader notices within ${notice} that it has lost etcd.`;
    return { text, isProblem: false };
  }
  const text = `${subject} conflict: the lease expires after ${ttlSeconds} s, but a leader may need ${notice} to notice.`;
  return { text, isProblem: true };
}
