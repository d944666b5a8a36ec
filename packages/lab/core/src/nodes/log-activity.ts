import type { Cluster } from "@leaderlab/cluster-core";
import { clusterName } from "@leaderlab/lnd-sim";
import type { NodeLogs } from "./node-logs.ts";

/** Writes each payment and each change of a channel's status to the logs of the nodes at its ends. */
export function logActivity({ timeline, nodes }: Cluster, logs: NodeLogs): void {
  const write = ({ from, to }: { from: string; to: string }, subsystem: string, text: string) => {
    const serving = nodes.filter(({ state }) => state === "SERVER_ACTIVE").map(({ name }) => name);
    const isCluster = (end: string) => end === clusterName && nodes.length > 0;
    for (const name of [from, to].flatMap((end) => (isCluster(end) ? serving : [end]))) {
      // A route may end at a key that is not on the network.
      if (logs.has(name)) logs.write(name, subsystem, text);
    }
  };
  const inFlight = new Map<string, { from: string; to: string; subject: string }>();
  const statuses = new Map<string, string>();
  timeline.onEvent((event) => {
    if (event.kind === "paymentSent") {
      const { payment, from, to, satoshis } = event;
      const subject = `Payment ${payment} of ${satoshis} sat from ${from} to ${to}`;
      inFlight.set(payment, { from, to, subject });
      write(event, "CRTR", `${subject} is in flight`);
    } else if (event.kind === "paymentEnded") {
      const sent = inFlight.get(event.payment);
      inFlight.delete(event.payment);
      if (sent) write(sent, "CRTR", `${sent.subject} ${event.isSettled ? "settled" : "failed"}`);
    } else if (event.kind === "channelOpened" || event.kind === "channelChanged") {
      const { channelPoint, status, from, to } = event;
      if (statuses.get(channelPoint) === status) return;
      statuses.set(channelPoint, status);
      write(event, "CHNL", `Channel ${channelPoint} from ${from} to ${to} is ${status}`);
    }
  });
}
