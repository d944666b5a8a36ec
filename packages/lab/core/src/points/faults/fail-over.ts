import { formatSeconds } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/cluster-core";
import { FaultError } from "@leaderlab/cluster-faults";
import { controlProcess } from "../../nodes/control-node.ts";
import type { LabLifecycle } from "../../nodes/lab-lifecycle.ts";
import { flushResponses } from "../injection.ts";
import { parsePoint } from "../point-names.ts";
import { isAboutFunds } from "../traced-call.ts";
import { describeMissedBlocks, describeMoment } from "./describe-moment.ts";
import { cutCalls, type FaultContext, waitFor, waitForPayments } from "./fault-context.ts";
import type { FaultKind } from "./fault-kind.ts";
import { endWindow, holdDialing } from "./inactive-channels.ts";

export const kill = createFailover("kill", "killed");
export const stop = createFailover("stop", "stopped");

/** The quickest real failover takes 3 s. The half second keeps the end away from apps' round timeouts. */
export const realOutageMs = 3500;

/** A kill after which no node serves for as long as in a real failover. */
export const outage: FaultKind<"outage"> = {
  ...kill,
  name: "outage",
  outlastsTracking: false,
  describe: (injection) =>
    `${kill.describe(injection)} No node served for ${formatSeconds(injection.fault.durationMs)}.`,
  usualFix: {
    text: "A real restart or failover takes from 3 s to minutes. Never give up on a pending invoice or payment: ask lnd until it answers.",
    isSupported: ({ later }) => !later.some(isAboutFunds),
  },
};

function createFailover<Name extends "kill" | "stop">(name: Name, verb: string): FaultKind<Name> {
  return {
    name,
    isFailover: true,
    outlastsTracking: name === "kill",
    run: (context) => failOver(context, name),
    describe(injection) {
      const { fault, leader, successor, missed, hasPaidTooEarly } = injection;
      const isInFlight = parsePoint(fault.point).kind === "in-flight";
      const takeover = isInFlight ? `, which the ${successor} took over` : "";
      const payment = missed.has("payment")
        ? ` The ${successor} was paid before your app reached it.`
        : "";
      const failure = hasPaidTooEarly
        ? ` The ${successor}'s channels were not active yet, so your app's payment failed.`
        : "";
      return `${leader.name} was ${verb} ${describeMoment(fault.point)}${takeover}.${payment}${describeMissedBlocks(injection)}${failure}`;
    },
  };
}

/**
 * Kills or stops the leader, brings it back as a standby, and resolves when a successor serves. The
 * counterparty's payments are allowed to finish first, so that they never fail by chance. The
 * successor's channels may still be inactive.
 */
async function failOver(context: FaultContext, action: "kill" | "stop"): Promise<void> {
  const { lifecycle } = context;
  cutCalls(context, action === "kill" ? "abrupt" : "graceful");
  await waitForPayments(context);
  await context.real?.waitForHtlcCommit();
  await flushResponses();
  holdDialing(context);
  try {
    await causeOutage(context, action);
    await lifecycle.waits.forLeader();
  } finally {
    void endWindow(context);
  }
}

async function causeOutage(context: FaultContext, action: "kill" | "stop"): Promise<void> {
  const { lifecycle, injection } = context;
  const { leader, fault } = injection;
  // Whichever node is elected next waits here, so the outage lasts as long after a stop as after a kill.
  const held = lifecycle.cluster.nodes.filter(({ overrides }) => overrides.holdIn === null);
  for (const node of held) node.override({ holdIn: "WAITING_TO_START" });
  injection.heldNodes = held;
  try {
    const leavesLease = leader.isElected && action === "kill" && !leader.handover;
    await controlProcess(lifecycle, leader, action);
    injection.cutsNewCalls = undefined;
    const restart = async () => {
      if (leavesLease) await revokeLease(lifecycle, leader);
      await controlProcess(lifecycle, leader, "start");
    };
    await Promise.all([restart(), waitFor(context, fault.durationMs)]);
  } finally {
    for (const node of held) node.override({ holdIn: null });
    injection.heldNodes = [];
  }
}

/** Skips the wait for a dead leader's lease. In an external etcd, the lease expires as usual. */
async function revokeLease({ cluster, waits }: LabLifecycle, { name }: ClusterNode): Promise<void> {
  const revoked = cluster.administer({ action: "revokeLease", node: name }).catch((error) => {
    if (!(error instanceof FaultError)) throw error;
  });
  await waits.finish(`revoke the lease of ${name}`, revoked);
}
