import { type MemberView, quorumSize } from "@leaderlab/cluster-core/state";
import type { Part } from "../../mechanism/drawing/drawing-input.ts";
import type { LogEntryView } from "../../mechanism/mechanism-view.ts";
import type { ClientsInput } from "./clients-input.ts";
import { listOpenVotes } from "./peer-links.ts";

/** The end of a member's raft log. Its state is that of the last slot. */
export interface LogPart extends Part {
  /** The same slots for every member, so that an entry that one of them lacks leaves a gap. */
  readonly slots: readonly {
    readonly label: string;
    readonly state: LogEntryView["state"] | "missing";
  }[];
}

/** A value in a member's own store. */
export interface ValuePart extends Part {
  readonly label: string;
  /** What is wrong with the value, if anything. */
  readonly note?: string;
}

/** A member of etcd, or a single-member etcd. */
export interface ReplicaView {
  readonly box: Part;
  /** Undefined unless the lesson is about the log. */
  readonly log: LogPart | undefined;
  readonly values: readonly ValuePart[];
}

const maxSlots = 2;

/** Describes a member with its own copy of the data. */
export function viewReplica(member: MemberView, input: ClientsInput): ReplicaView {
  const { name } = member;
  // That a member is cut off from the leader is for the reader to work out.
  const appearance =
    input.isGuessing && member.appearance === "cut" ? "follows" : member.appearance;
  const keys = input.shown.has("value") ? input.roster.keys : [];
  return {
    box: {
      shows: name,
      states: [appearance],
      text: describeRole({ ...member, appearance }, input),
      isProblem: appearance === "cut" || appearance === "dead",
    },
    log: input.shown.has("log") ? viewLog(name, input) : undefined,
    values: [
      ...keys.map((key) => viewValue(member, key, input)),
      ...(input.shown.has("token") ? [viewCurrentToken(name, input)] : []),
    ],
  };
}

/** Describes the role that the member itself believes it has. */
function describeRole({ name, appearance, caption }: MemberView, input: ClientsInput): string {
  const { members } = input.state;
  const leader = members.find((member) => member.name === name)?.leader;
  if (leader === undefined) return appearance === "dead" ? caption : "";
  if (appearance === "dead" || appearance === "frozen") return caption;
  if (leader === name) return appearance === "leads" ? "Leader" : "Leader, no quorum";
  if (leader !== null) return appearance === "follows" ? "Follower" : "No heartbeat";
  const votes = listOpenVotes(input).filter(({ candidate }) => candidate === name);
  if (votes.length === 0) return "No leader";
  // A candidate votes for itself.
  const count = 1 + votes.filter(({ state }) => state === "granted").length;
  return `Candidate: has ${count} of the ${quorumSize(members)} votes it needs`;
}

function viewLog(name: string, { mechanism }: ClientsInput): LogPart {
  const logs = mechanism?.logs ?? [];
  const own = logs.find(({ member }) => member === name)?.entries ?? [];
  const everyEntry = logs.flatMap(({ entries }) => entries.map(({ index }) => index));
  const slots = [...new Set(everyEntry)]
    .sort((a, b) => a - b)
    .slice(-maxSlots)
    .map((index): LogPart["slots"][number] => {
      const entry = own.findLast((candidate) => candidate.index === index);
      return { label: entry?.label.replace(/^put /, "") ?? "", state: entry?.state ?? "missing" };
    });
  const entries = slots.filter(({ state }) => state !== "missing");
  return {
    shows: `${name}.log`,
    states: [slots.at(-1)?.state ?? "missing"],
    text: entries.map(({ label, state }) => `${label} ${state}`).join(", ") || "empty",
    slots,
  };
}

function viewValue({ name, appearance }: MemberView, key: string, input: ClientsInput): ValuePart {
  const { replicas, isGuessing } = input;
  const value = { shows: `${name}.value`, label: key };
  // What a member would answer is what a lesson with several of them asks about.
  if (isGuessing && replicas.length > 1) return { ...value, states: [], text: "?" };
  const read = (member: string | undefined) =>
    replicas.find((replica) => replica.member === member)?.values.find((kv) => kv.key === key)
      ?.value;
  const text = read(name) ?? "none";
  if (read(name) !== read(findMostAdvanced(input) ?? name))
    return { ...value, states: ["stale"], text, note: "stale", isProblem: appearance !== "dead" };
  if (isWrittenWithoutLock(key, input))
    return { ...value, states: ["overwritten"], text, note: "overwritten", isProblem: true };
  return { ...value, states: [read(name) === undefined ? "none" : "fresh"], text };
}

/** Returns the member that has committed the most. Undefined for a single-member etcd. */
function findMostAdvanced({ mechanism }: ClientsInput): string | undefined {
  const commits = (mechanism?.logs ?? []).map(({ member, entries }) => ({
    member,
    index: entries.findLast(({ state }) => state === "committed")?.index ?? 0,
  }));
  return commits.sort((a, b) => b.index - a.index)[0]?.member;
}

/** Whether the latest write that etcd accepted came from a client that had lost its lock. */
function isWrittenWithoutLock(key: string, { events }: ClientsInput): boolean {
  const write = events
    .filter((event) => event.kind === "etcdAnswered")
    .filter(({ code, isFencedOff, found }) => code === "OK" && !isFencedOff && found === undefined)
    .findLast((reply) => reply.request === "put" && reply.key === key);
  return events.some(
    (event) => event.kind === "lockLost" && event.client === write?.client && event.seq < write.seq,
  );
}

/** Describes the holder's fencing token, with which etcd could compare a writer's. */
function viewCurrentToken(name: string, { mechanism }: ClientsInput): ValuePart {
  const revision = mechanism?.queue[0]?.lease.revision;
  return {
    shows: `${name}.token`,
    states: [revision === undefined ? "none" : "current"],
    label: "lock's token",
    text: String(revision ?? "none"),
  };
}
