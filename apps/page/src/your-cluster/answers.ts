import {
  applyProfile,
  hasHandover,
  lndStates,
  minWatchdogTtlSeconds,
  noticeMs,
  noticesInTime,
  profileAdvice,
  recommendedProbe,
  seconds,
  type TimingSettings,
  takeoverRange,
  timingCaveats,
  toleratedOutageMs,
} from "@leaderlab/lnd-timing";
import { program } from "@leaderlab/options";
import type { Harm } from "../view/harm.ts";
import type { ProbeVerdict } from "./judge-probe.ts";
import { findWorstFault, upperBoundMs } from "./worst-run.ts";

/** The answer to one question: a sentence in two parts, and at most one fix. */
export interface Answer {
  /** The first words, such as "No". */
  readonly lead: string;
  /** The rest of the sentence, from its punctuation on. */
  readonly rest: string;
  readonly isProblem: boolean;
  /** What the figures leave out. */
  readonly caveat?: string | undefined;
  readonly fix?: string | undefined;
}

/** Answers "Does your probe find the leader?" with the verdict of `check`. */
export function answerProbe(probe: ProbeVerdict | undefined): Answer {
  if (probe === undefined) {
    const rest = ": without a probe, clients are sent to every running node, standbys included.";
    return {
      lead: "No",
      rest,
      isProblem: true,
      fix: `Add a probe that runs ${recommendedProbe.command}.`,
    };
  }
  const { outcome, finding, states } = probe;
  const reason = finding && `${finding.message} (${finding.rule}).`;
  const fix = finding?.advice;
  if (outcome === "broken") {
    const passesOnStandby = states.some((row) => row.state === "WAITING_TO_START" && row.isWrong);
    const lead = passesOnStandby ? "No, it sends clients to standbys" : "No";
    return {
      lead,
      rest: `: ${reason ?? "it is wrong in the marked states."}`,
      isProblem: true,
      fix,
    };
  }
  if (outcome === "could-not-run") {
    return {
      lead: "Unknown",
      rest: ": this page could not run it against lnd, because it has only lncli, curl, common shell tools and lnd's default ports.",
      isProblem: true,
      fix: `Run “${program} check” on your deployment's files.`,
    };
  }
  if (reason !== undefined) return { lead: "Yes", rest: `, but ${reason}`, isProblem: false, fix };
  return { lead: "Yes", rest: ": it passes only on a leader that serves.", isProblem: false };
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
export function selectStates({ states }: ProbeVerdict) {
  return states
    .filter(({ state, isWrong }) => isWrong || lndStates.some((own) => own === state))
    .map((row) => ({ ...row, state: stateLabels[row.state] ?? row.state }));
}

/** Answers "How long is a failover?" with the bounds of `timing`. */
export function answerFailover(settings: TimingSettings): Answer {
  const outageMs = upperBoundMs(settings, "outageAfterCrash");
  const leaseEnd = seconds(upperBoundMs(settings, "leaseEnd"));
  const takeover = seconds(takeoverRange(settings).maxMs);
  const probeLag = seconds(upperBoundMs(settings, "outageSeen") - outageMs);
  return {
    lead: `Up to ${seconds(outageMs)} after a crash`,
    rest: ` (${leaseEnd} until the lease expires, and ${takeover} to take over), and then up to ${probeLag} until a probe notices.${describeHandover(settings)}`,
    caveat: settings.database === "postgres" ? timingCaveats.postgres : undefined,
    isProblem: false,
  };
}

/** Returns the same cluster with every safeguard, which an lnd.conf cannot show, if it can have them. */
function withHandover(settings: TimingSettings): TimingSettings | undefined {
  const guarded = { ...settings, watchdog: true, handover: true };
  return hasHandover(guarded) && settings.ttlSeconds >= minWatchdogTtlSeconds ? guarded : undefined;
}

function describeHandover(settings: TimingSettings): string {
  const guarded = withHandover(settings);
  if (guarded === undefined) return "";
  const afterExit = seconds(upperBoundMs(guarded, "outageAfterStop"));
  const afterLoss = seconds(upperBoundMs(guarded, "outageAfterCrash"));
  return ` With the watchdog's handover and the fence, a planned stop or a crash of lnd costs up to ${afterExit}, and a lost machine ${afterLoss}.`;
}

/** Answers "Can two nodes lead at once, and what prevents that?" with the bounds of `timing`. */
export function answerSplitBrain(settings: TimingSettings): Answer {
  const { broke, splitBrainMs } = findWorstFault(settings);
  if (splitBrainMs === Number.POSITIVE_INFINITY) {
    return {
      lead: "Yes, forever",
      rest: ": with 0 attempts, a leader never checks whether it still leads.",
      isProblem: true,
      fix: "Set healthcheck.leader.attempts=1.",
    };
  }
  const [when, cause] =
    broke === "cut"
      ? ["in a partition", "a leader that is cut off from etcd is slow to notice, and slow to exit"]
      : [
          "after a freeze or an etcd outage",
          "a leader that has lost its key serves until its next leader check",
        ];
  return {
    lead: `Yes, for up to ${seconds(splitBrainMs)} ${when}`,
    rest: `: ${cause}.`,
    isProblem: true,
    caveat: getCaveat(settings),
    fix: describeSafeguards(settings),
  };
}

/** Returns what `timing` says can prolong a split brain without the watchdog. */
export function getCaveat({ database = "etcd" }: TimingSettings): string {
  return timingCaveats[database];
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
    profileAdvice.withHandover,
    `The watchdog kills a node that loses its key, so split brain then lasts up to ${splitBrain} after a freeze.`,
    timingCaveats.watchdog,
    profileAdvice.withoutHandover,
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
  const text = `${subject} conflict: the lease expires after ${ttlSeconds} s, but a leader may need ${notice} to notice. ${profileAdvice.withoutHandover}`;
  return { text, isProblem: true };
}
