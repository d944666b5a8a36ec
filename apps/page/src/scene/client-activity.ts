import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { formatDuration } from "../view/format-time.ts";
import type { Headline } from "../view/headline.ts";
import type { ProcessView } from "./scene.ts";

/** An event of a scenario's etcd client. */
export type ClientEvent = Extract<TimelineEvent, { readonly client: string }>;
/** The outcome of a client's request. */
export type Reply = Extract<ClientEvent, { kind: "etcdAnswered" }>;

/** What a client is doing, as its box and the headline put it. */
export interface Activity extends Pick<ProcessView, "appearance" | "caption"> {
  readonly headline: Headline;
}

/** Whether a reply reports a timeout, on the server or in the client. */
export function isTimeout({ code, message = "" }: Reply): boolean {
  return code === "DEADLINE_EXCEEDED" || message.includes("timed out");
}

/** Describes a client at `atMs`, given its latest event. */
export function describeActivity(event: ClientEvent, atMs: number): Activity {
  const client = nameClient(event);
  switch (event.kind) {
    case "etcdAsked": {
      const { request, key, value, member } = event;
      const action = {
        put: `writing ${key} = ${value}`,
        get: `reading ${key}`,
        watch: `watching ${key}`,
        lock: "waiting for the lock",
      }[request];
      const waitedMs = atMs - event.atMs;
      const detail =
        request === "watch" || waitedMs < 100
          ? `The request went to ${member}.`
          : `No reply from ${member} for ${formatDuration(waitedMs)}.`;
      return activity("waits", capitalize(action), `${client} is ${action}.`, detail);
    }
    case "etcdAnswered":
      return describeReply(event);
    case "changeSeen": {
      const change =
        event.value === null ? `${event.key} deleted` : `${event.key} = ${event.value}`;
      return activity("idle", `Saw ${change}`, `${client} saw ${change}.`);
    }
    case "lockLost":
      return activity("stranded", "Lost the lock", `${client} lost the lock.`);
    case "clientPaused":
      return activity("frozen", "Frozen", `${client} is frozen.`, "It can't renew its leases.");
    case "clientResumed":
      return activity("idle", "Running again", `${client} is running again.`);
    case "clientKilled":
      return activity("dead", "Crashed", `${client} crashed.`, "Its leases have to expire.");
  }
}

function describeReply(reply: Reply): Activity {
  const { request, key, value, found, member, tookMs } = reply;
  const client = nameClient(reply);
  const took = tookMs < 100 ? "" : ` after ${formatDuration(tookMs)}`;
  const operation = { put: "write", get: "read", watch: "watch", lock: "lock request" }[request];
  if (reply.code !== "OK") {
    const outcome = isTimeout(reply) ? "timed out" : "failed";
    const title = `${client}'s ${operation} ${outcome}${took}.`;
    return activity("stranded", capitalize(`${operation} ${outcome}`), title, reply.message);
  }
  if (reply.isFencedOff || found !== undefined) {
    const reason = reply.isFencedOff ? "Its fencing token is stale." : `${key} has changed.`;
    return activity("idle", "Write rejected", `${client}'s write was rejected.`, reason);
  }
  if (request === "lock") {
    const detail = tookMs < 100 ? "" : `It waited ${formatDuration(tookMs)}.`;
    return activity("leads", "Holds the lock", `${client} got the lock.`, detail);
  }
  const result = `${request === "put" ? "wrote" : "read"} ${key} = ${value ?? "(none)"}`;
  return activity("idle", capitalize(result), `${client} ${result}.`, `${member} replied${took}.`);
}

/** Names a client at the start of a sentence: `The app`, but `worker-1`. */
function nameClient({ client }: ClientEvent): string {
  return /^[a-z]+$/.test(client) ? `The ${client}` : client;
}

function activity(
  appearance: Activity["appearance"],
  caption: string,
  title: string,
  detail = "",
): Activity {
  return { appearance, caption, headline: { title, detail, isProblem: appearance === "stranded" } };
}

function capitalize(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}
