import type { TimelineEvent } from "@leaderlab/cluster-core/state";

/** Ends the name of a fact that is the duration of a call. */
export const latencySuffix = " latency";

/** Returns true if a fact is the status code or the latency of one call. */
export function isCallFact(name: string): boolean {
  return /'s ([A-Z]\w+|put|get|watch|lock)( latency)?( \(\d+\))?$/.test(name);
}

interface Call {
  readonly name: string;
  /** Undefined if the run ended before the response. */
  readonly response?: { readonly code: string; readonly tookMs: number };
}

/**
 * Lists the status code and the latency of each scheduled call, in the order in which the calls
 * were made. The calls named in `repeated` get one entry each, such as `OK, then failed`.
 */
export function listCalls(
  events: readonly TimelineEvent[],
  repeated: readonly string[] = [],
): readonly (readonly [name: string, value: string | number])[] {
  const calls = new Map<string, Call>();
  for (const event of events) {
    if (!("call" in event)) continue;
    const name =
      "client" in event ? `${event.client}'s ${event.request}` : `${event.node}'s ${event.method}`;
    calls.set(`${name} ${event.call}`, { name, ...("code" in event && { response: event }) });
  }
  const all = [...calls.values()];
  const single = all.filter(({ name }) => !repeated.includes(name));
  return [
    ...single.flatMap(({ name, response }) => [
      [name, response?.code ?? "no response"] as const,
      [name + latencySuffix, response?.tookMs ?? "no response"] as const,
    ]),
    ...repeated.map((name) => [`${name} calls`, summarize(all, name)] as const),
  ];
}

function summarize(calls: readonly Call[], name: string): string {
  const results = calls
    .filter((call) => call.name === name)
    .flatMap(({ response }) =>
      response === undefined ? [] : response.code === "OK" ? "OK" : "failed",
    );
  const changes = results.filter((result, index) => result !== results[index - 1]);
  return changes.join(", then ") || "no response";
}
