/** What a drawing can show of a node, client, member or service, besides its box. */
export const partNames = [
  "key",
  "lease",
  "session",
  "keepAlive",
  "backoff",
  "leaderCheck",
  "link",
  "watch",
  "log",
  "vote",
  "token",
  "value",
  "request",
  "probe",
] as const;

/**
 * What a moment's sentence names: a state for each part. A part is an owner's box (`lnd-2`) or
 * something that belongs to it (`lnd-2.session`). Drawings mark their elements with the same words,
 * in `data-shows` and `data-state`.
 */
export type ShownParts = Readonly<Record<string, string>>;

/** Returns the owners of the parts without duplicates, in the order in which they are named. */
export function listOwners(shows: ShownParts = {}): readonly string[] {
  return [...new Set(Object.keys(shows).map((part) => part.replace(/\..*/, "")))];
}
