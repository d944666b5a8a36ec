import type { TimelineEvent } from "../timeline-event.ts";
import type { EventWords } from "./event-description.ts";

type ClientEvent = Extract<TimelineEvent, { readonly client: string }>;
type Asked = Extract<ClientEvent, { kind: "etcdAsked" | "etcdAnswered" }>;

/** What a client of etcd does or sees, in words. */
export function clientWords(event: ClientEvent): EventWords {
  const { client } = event;
  switch (event.kind) {
    case "etcdAsked":
      return { words: `${client} asks ${event.member}: ${requestWords(event)}`, tone: "plain" };
    case "etcdAnswered": {
      const after = event.tookMs < 100 ? "" : ` after ${(event.tookMs / 1000).toFixed(1)} s`;
      const words = `${client}, ${requestWords(event)}${after}: ${answerWords(event)}`;
      return { words, tone: event.code === "OK" ? "good" : "bad" };
    }
    case "changeSeen":
      return { words: `${client} sees ${event.key} = ${valueWords(event.value)}`, tone: "good" };
    case "lockLost":
      return { words: `${client} can no longer rely on its lock ${event.key}`, tone: "bad" };
    case "clientPaused":
      return { words: `${client} is frozen`, tone: "bad" };
    case "clientResumed":
      return { words: `${client} wakes up`, tone: "plain" };
    case "clientKilled":
      return { words: `${client} is killed: its leases must run out`, tone: "bad" };
  }
}

function requestWords({ kind, request, key, value, serializable }: Asked): string {
  if (request === "put") return `put ${key} = ${valueWords(value)}`;
  if (request !== "get" || !serializable) return `${request} ${key}`;
  return kind === "etcdAsked" ? `get ${key} from its own copy` : `get ${key} (own copy)`;
}

function answerWords(event: Extract<ClientEvent, { kind: "etcdAnswered" }>): string {
  const { code, message, request, found, value } = event;
  if (code !== "OK") return message ?? code;
  if (event.isFencedOff) return "not written, its lock is gone";
  if (found !== undefined) return `not written, it is ${valueWords(found)}`;
  if (request === "get") return valueWords(value);
  return { put: "written", watch: "ended", lock: "it has the lock" }[request];
}

function valueWords(value: string | null | undefined): string {
  return value ?? "no such key";
}
