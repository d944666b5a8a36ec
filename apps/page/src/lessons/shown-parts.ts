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
  "wallet",
  "write",
  "watchdog",
] as const;

/**
 * What a moment's sentence names: a state for each part. A part is an owner's box (`lnd-2`) or
 * something that belongs to it (`lnd-2.session`). Drawings mark their elements with the same words,
 * in `data-shows` and `data-state`.
 */
export type ShownParts = Readonly<Record<string, string>>;
