import type { TimelineEvent } from "@leaderlab/cluster-core/state";

/** What an etcd client's lane shows from an event onwards. */
export interface RequestSpan {
  readonly client: string;
  readonly appearance: "starting" | "ready" | "danger" | "none";
  readonly caption: string;
}

/** Returns the span that an event starts, or undefined if it is not about an etcd client. */
export function requestSpan(event: TimelineEvent): RequestSpan | undefined {
  switch (event.kind) {
    case "etcdAsked": {
      const { client, request, key, value } = event;
      const caption = {
        put: `writes ${key} = ${value}`,
        get: `reads ${key}`,
        watch: `watches ${key}`,
        lock: `wants lock “${key}”`,
      }[request];
      return { client, appearance: "starting", caption };
    }
    case "etcdAnswered": {
      const { client, code } = event;
      if (code === "OK") return { client, appearance: "ready", caption: describeResult(event) };
      // etcd reports its own timeouts as UNAVAILABLE, so only the message identifies them.
      const isTimeout = code === "DEADLINE_EXCEEDED" || event.message?.includes("timed out");
      return { client, appearance: "danger", caption: isTimeout ? "timed out" : "error" };
    }
    case "changeSeen":
      return {
        client: event.client,
        appearance: "ready",
        caption: describeValue(event.key, event.value),
      };
    case "lockLost":
      return { client: event.client, appearance: "danger", caption: `lost lock “${event.key}”` };
    case "clientPaused":
      return { client: event.client, appearance: "none", caption: "frozen" };
    case "clientResumed":
      return { client: event.client, appearance: "ready", caption: "awake" };
    case "clientKilled":
      return { client: event.client, appearance: "none", caption: "crashed" };
    default:
      return undefined;
  }
}

function describeResult(event: Extract<TimelineEvent, { kind: "etcdAnswered" }>): string {
  const { request, key, value, found } = event;
  if (event.isFencedOff) return "rejected: stale fencing token";
  if (found === null) return `not written: no ${key}`;
  if (found !== undefined) return `not written: ${key} is ${found}`;
  if (request === "lock") return `holds lock “${key}”`;
  if (request === "put") return `wrote ${key} = ${value}`;
  return describeValue(key, value);
}

function describeValue(key: string, value: string | null | undefined): string {
  return value === null ? `no ${key}` : `${key} = ${value}`;
}
