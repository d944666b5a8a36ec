import { answerOf, type Caller } from "./caller.ts";
import type { EventBody } from "./case-run.ts";
import { call } from "./cases/case.ts";
import { mapMessage, withScalarsReplaced } from "./masks.ts";
import type { Plain, PlainValue } from "./plain-message.ts";

/** Server-specific values, such as the ID and addresses, each with a placeholder name. */
export type OwnFacts = readonly (readonly [value: string, name: string])[];

/** Reads the server-specific values from a fresh server. */
export async function ownFactsOf(caller: Caller): Promise<OwnFacts> {
  const { members } = await answerOf(caller, call("MemberList"));
  const [self] = members as readonly Plain[];
  const urls = (field: string) => (self?.[field] ?? []) as readonly string[];
  return [
    [String(self?.["ID"]), "<own id>"],
    ...urls("peerURLs").map((url) => [url, "<own peer URL>"] as const),
    ...urls("clientURLs").map((url) => [url, "<own client URL>"] as const),
  ];
}

/**
 * Normalizes results for comparison across servers. It replaces server-specific values with their
 * names, and re-sorts member lists, which etcd orders by ID.
 */
export function comparable(happenings: readonly EventBody[], own: OwnFacts): readonly EventBody[] {
  const masked = (scalar: string | number) =>
    own.find(([value]) => value === String(scalar))?.[1] ?? scalar;
  return happenings.map(({ step, came }) => {
    const named = { came: withScalarsReplaced(came, masked) };
    const sorted = mapMessage(named, (field, value) =>
      field === "members" && Array.isArray(value) ? byText(value) : value,
    );
    return { step, came: sorted["came"] as PlainValue };
  });
}

const byText = (list: readonly PlainValue[]) =>
  list.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
