import { formatSeconds } from "@leaderlab/clock";
import type { TimelineEvent } from "../timeline-event.ts";
import type { EventWords } from "./event-description.ts";

type ClientEvent = Extract<TimelineEvent, { readonly client: string }>;
type RequestEvent = Extract<ClientEvent, { kind: "etcdAsked" | "etcdAnswered" }>;

/** Describes an event of a scenario's etcd client. */
export function describeClientEvent(event: ClientEvent): EventWords {
  const { client } = event;
  switch (event.kind) {
    case "etcdAsked":
      return { words: `${client} asks ${event.member}: ${formatRequest(event)}`, tone: "plain" };
    case "etcdAnswered": {
      const after = event.tookMs < 100 ? "" : ` after ${formatSeconds(event.tookMs, 1)}`;
      const words = `${client}, ${formatRequest(event)}${after}: ${formatResponse(event)}`;
      return { words, tone: event.code === "OK" ? "good" : "bad" };
    }
    case "changeSeen":
      return { words: `${client} sees ${event.key} = ${formatValue(event.value)}`, tone: "good" };
    case "lockLost":
      return { words: `${client} can no longer rely on its lock ${event.key}`, tone: "bad" };
    case "clientPaused":
      return { words: `${client} is frozen`, tone: "bad" };
    case "clientResumed":
      return { words: `${client} wakes up`, tone: "plain" };
    case "clientKilled":
      return { words: `${client} is killed, so its leases have to expire`, tone: "bad" };
  }
}

function formatRequest({ kind, request, key, value, serializable }: RequestEvent): string {
  if (request === "put") return `put ${key} = ${formatValue(value)}`;
  if (request !== "get" || !serializable) return `${request} ${key}`;
  return kind === "etcdAsked" ? `get ${key} (serializable)` : `get ${key} (serializable)`;
}

function formatResponse(event: Extract<ClientEvent, { kind: "etcdAnswered" }>): string {
  const { code, message, request, found, value } = event;
  if (code !== "OK") return message ?? code;
  if (event.isFencedOff) return "not written, its lock is gone";
  if (found !== undefined) return `not written, it is ${formatValue(found)}`;
  if (request === "get") return formatValue(value);
  return { put: "written", watch: "ended", lock: "it has the lock" }[request];
}

function formatValue(value: string | null | undefined): string {
  return value ?? "no such key";
}
