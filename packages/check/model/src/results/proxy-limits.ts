/** The time limits of the proxy contract, in milliseconds. */
export const proxyLimits = {
  /** The time from a new leader reaching SERVER_ACTIVE to its first response through the proxy. */
  reachMs: 8000,
  /** The time within which a request must fail if no node can serve it. */
  errorMs: 15_000,
  /** The time from the new leader's first response until connections to the old leader are closed. */
  closeStreamsMs: 15_000,
} as const;
