import type { TimelineEvent } from "@leaderlab/cluster/state";

/** What a client of etcd's lane shows from an event on. */
export interface RequestSpan {
  readonly client: string;
  readonly look: "starting" | "ready" | "several" | "none";
  readonly words: string;
}

/** Undefined for an event of anybody else. */
export function requestSpan(event: TimelineEvent): RequestSpan | undefined {
  switch (event.kind) {
    case "etcdAsked": {
      const { client, request, key, value } = event;
      const words = request === "put" ? `writes ${key} = ${value}` : `${verbs[request]} ${key}`;
      return { client, look: "starting", words };
    }
    case "etcdAnswered": {
      const { client, code } = event;
      if (code !== "OK") return { client, look: "several", words: "error" };
      return { client, look: "ready", words: resultWords(event) };
    }
    case "changeSeen":
      return { client: event.client, look: "ready", words: valueWords(event.key, event.value) };
    case "lockLost":
      return { client: event.client, look: "several", words: `lost ${event.key}` };
    case "clientPaused":
      return { client: event.client, look: "none", words: "frozen" };
    case "clientResumed":
      return { client: event.client, look: "ready", words: "awake" };
    case "clientKilled":
      return { client: event.client, look: "none", words: "dead" };
    default:
      return undefined;
  }
}

const verbs = { get: "reads", watch: "watches", lock: "wants the lock" } as const;

function resultWords(event: Extract<TimelineEvent, { kind: "etcdAnswered" }>): string {
  const { request, key, value, found } = event;
  if (event.isFencedOff) return "is refused: its lock is gone";
  if (found === null) return `not written: no ${key}`;
  if (found !== undefined) return `not written: ${key} is ${found}`;
  if (request === "lock") return `has the lock ${key}`;
  if (request === "put") return `wrote ${key} = ${value}`;
  return valueWords(key, value);
}

function valueWords(key: string, value: string | null | undefined): string {
  return value === null ? `no ${key}` : `${key} = ${value}`;
}
