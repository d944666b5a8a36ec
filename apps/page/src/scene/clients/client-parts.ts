import type { NodeAppearance } from "@leaderlab/cluster-core/state";
import type { Part } from "../../mechanism/drawing/drawing-input.ts";
import { type KeyPart, viewLease } from "../../mechanism/drawing/etcd-parts.ts";
import type { LeaseView } from "../../mechanism/mechanism-view.ts";
import { formatDuration } from "../../view/format-time.ts";
import { type ClientEvent, describeActivity, isTimeout, type Reply } from "../client-activity.ts";
import type { ClientsInput } from "./clients-input.ts";

/** A client's latest request. Its text is what was sent. */
export interface RequestPart extends Part {
  /** Tells one request from the next. */
  readonly call: number;
  /** What came back, or for how long nothing has. */
  readonly outcome: string;
  /** How long the outcome took, such as `after 7.0 s`. Absent if it came at once. */
  readonly delay?: string;
  readonly hasReply: boolean;
}

/** One of a scenario's etcd clients. */
export interface ClientView {
  readonly box: Part & { readonly look: NodeAppearance };
  /** The member that it talks to. */
  readonly member: string;
  readonly request: RequestPart | undefined;
  /** Undefined unless the lesson is about fencing and the client has been granted the lock. */
  readonly token: Part | undefined;
  /** Its key in the lock's queue. Undefined if it has never had one. */
  readonly key: KeyPart | undefined;
}

/** A shorter wait is not worth mentioning. */
const minVisibleMs = 100;

/** Describes each client. */
export function viewClients(input: ClientsInput): readonly ClientView[] {
  return input.roster.clients.map(({ name, member }) => {
    const events = input.events.filter((event) => "client" in event);
    const own = events.filter(({ client }) => client === name);
    const call = own.findLast((event) => "call" in event);
    const lease = input.mechanism?.participants.find((client) => client.name === name)?.lease;
    const lockLease = own.some(isLockGranted) ? lease : undefined;
    return {
      box: { shows: name, ...viewBox(own.at(-1), lockLease) },
      member: call?.member ?? member,
      request: call && viewRequest(call, input),
      token: input.shown.has("token") ? viewToken(name, lockLease) : undefined,
      key: viewKey(name, lease, input),
    };
  });
}

function isLockGranted(event: ClientEvent): boolean {
  return event.kind === "etcdAnswered" && event.request === "lock" && event.code === "OK";
}

function viewBox(
  latest: ClientEvent | undefined,
  lockLease: LeaseView | undefined,
): Omit<ClientView["box"], "shows"> {
  if (latest === undefined) return { look: "waits", states: ["idle"], text: "Idle" };
  const { appearance, caption: text } = describeActivity(latest, latest.atMs);
  if (appearance === "dead") return { look: "dead", states: ["down"], text };
  if (appearance === "frozen") return { look: "frozen", states: ["frozen"], text };
  if (lockLease?.place === 1) return { look: "leads", states: ["holder"], text: "Holds the lock" };
  if (lockLease !== undefined)
    return { look: "keyless", states: ["keyless"], text: "Lost the lock", isProblem: true };
  // The request says the rest.
  if (appearance === "waits") return { look: "waits", states: ["waiting"], text: "Waiting" };
  if (appearance === "stranded") return { look: "waits", states: ["idle"], text, isProblem: true };
  return { look: "waits", states: ["idle"], text: "Done" };
}

function viewRequest(
  event: Extract<ClientEvent, { readonly call: number }>,
  { atMs }: ClientsInput,
): RequestPart {
  const { client, call, request, key, value, serializable } = event;
  const argument = request === "put" ? ` = ${value}` : serializable ? ", serializable" : "";
  const sent = { shows: `${client}.request`, call, text: `${request} ${key}${argument}` };
  if (event.kind === "etcdAnswered") {
    const delay = event.tookMs >= minVisibleMs && {
      delay: `after ${formatDuration(event.tookMs)}`,
    };
    return { ...sent, ...viewReply(event), ...delay };
  }
  const waitedMs = atMs - event.atMs;
  const outcome = waitedMs < minVisibleMs ? "" : `no reply for ${formatDuration(waitedMs)}`;
  return { ...sent, states: ["pending"], outcome, hasReply: false };
}

function viewReply(
  reply: Reply,
): Pick<RequestPart, "states" | "outcome" | "hasReply" | "isProblem"> {
  const { code, request, key, value, found, message = "" } = reply;
  if (code !== "OK") {
    return {
      states: isTimeout(reply) ? ["failed", "timedOut"] : ["failed"],
      outcome: isTimeout(reply) ? "timed out" : "failed",
      // Any other error comes from the client itself, such as its own deadline.
      hasReply: message.startsWith("etcdserver:"),
      isProblem: true,
    };
  }
  if (reply.isFencedOff || found !== undefined) {
    const reason = reply.isFencedOff ? "stale token" : `${key} is ${found ?? "gone"}`;
    return { states: ["rejected"], outcome: `rejected: ${reason}`, hasReply: true };
  }
  const results = { put: "OK", get: `${key} = ${value ?? "none"}`, watch: "done", lock: "granted" };
  return { states: ["succeeded"], outcome: results[request], hasReply: true };
}

function viewToken(name: string, lease: LeaseView | undefined): Part | undefined {
  if (lease?.revision === undefined) return undefined;
  const isStale = lease.place !== 1;
  return {
    shows: `${name}.token`,
    states: [isStale ? "stale" : "current"],
    text: `token ${lease.revision}`,
    isProblem: isStale,
  };
}

function viewKey(
  name: string,
  lease: LeaseView | undefined,
  { isGuessing }: ClientsInput,
): KeyPart | undefined {
  if (lease?.revision === undefined) return undefined;
  const { place } = lease;
  const shows = `${name}.key`;
  if (place === undefined) {
    const cause = { shows: `${name}.lease`, states: [lease.state], text: `lease ${lease.state}` };
    return {
      shows,
      states: ["deleted"],
      text: "Key deleted",
      isProblem: true,
      place,
      lease: cause,
    };
  }
  // The time left is lost with the leader that counted it.
  const unknown = lease.state === "frozen" && { text: "no timer" };
  return {
    shows,
    states: [place === 1 ? "first" : "queued"],
    text: `${name}'s lease`,
    place,
    lease: { shows: `${name}.lease`, ...viewLease(lease, isGuessing), ...unknown },
  };
}
