import type { EtcdSample, ReplicaSample } from "@leaderlab/cluster/memory";
import { leadingMember, StateHistory, type TimelineEvent } from "@leaderlab/cluster/state";
import { type ClientEvent, isTimeout } from "./client-activity.ts";
import type { Message } from "./scene.ts";

/** A member that follows the winner within this time of an election is drawn as its voter. */
const voteWindowMs = 20;

/**
 * Lists the messages worth drawing, in time order: requests and replies, the votes of each
 * election, and each commit that changes a follower's copy. Heartbeats and keep-alives are omitted.
 */
export function listMessages(
  events: readonly TimelineEvent[],
  trace: readonly EtcdSample[],
): readonly Message[] {
  return [
    ...events.filter((event) => "client" in event).flatMap(toClientMessage),
    ...listVotes(events),
    ...listCommits(new StateHistory(events), trace),
  ].toSorted((a, b) => a.atMs - b.atMs);
}

function toClientMessage(event: ClientEvent): readonly Message[] {
  if (event.kind !== "etcdAsked" && event.kind !== "etcdAnswered") return [];
  const { atMs, client, member, request, key, value } = event;
  if (event.kind === "etcdAsked") {
    const label = request === "put" ? `put ${key} ${value}` : `${request} ${key}`;
    return [{ atMs, kind: "request", from: client, to: member, label }];
  }
  // A client that gives up at its own deadline has received no reply.
  if (
    event.code !== "OK" &&
    !event.message?.startsWith("etcdserver:") &&
    event.code !== "DEADLINE_EXCEEDED"
  )
    return [];
  const success = { put: "OK", get: `${key} is ${value}`, watch: "done", lock: "lock is yours" };
  const isRejected = event.isFencedOff || event.found !== undefined;
  const failure = isTimeout(event) ? "timed out" : "error";
  const label = event.code !== "OK" ? failure : isRejected ? "rejected" : success[request];
  return [{ atMs, kind: "reply", from: member, to: client, label }];
}

function listVotes(events: readonly TimelineEvent[]): readonly Message[] {
  const changes = events.filter((event) => event.kind === "memberFollows");
  return changes
    .filter(({ member, leader }) => member === leader)
    .flatMap(({ atMs, member: winner, term }) =>
      changes
        .filter((change) => change.leader === winner && change.member !== winner)
        .filter((change) => change.term === term && change.atMs - atMs <= voteWindowMs)
        .map(
          ({ member }): Message => ({
            atMs,
            kind: "vote",
            from: member,
            to: winner,
            label: "vote",
          }),
        ),
    );
}

function listCommits(history: StateHistory, trace: readonly EtcdSample[]): readonly Message[] {
  return trace.flatMap(({ atMs, replicas }, index) => {
    const leader = leadingMember(history.at(atMs).members)?.name;
    return replicas.flatMap((replica): readonly Message[] => {
      const before = trace[index - 1]?.replicas.find(({ member }) => member === replica.member);
      const label = before && describeChange(before, replica);
      if (label === undefined || leader === undefined || leader === replica.member) return [];
      return [{ atMs, kind: "write", from: leader, to: replica.member, label }];
    });
  });
}

function describeChange(before: ReplicaSample, after: ReplicaSample): string | undefined {
  const written = after.values.find(
    ({ key, value }) => !before.values.some((old) => old.key === key && old.value === value),
  );
  if (written !== undefined) return `commit ${written.key} = ${written.value}`;
  if (after.locks.length === before.locks.length) return undefined;
  return after.locks.length > before.locks.length ? "add lock key" : "delete expired key";
}
