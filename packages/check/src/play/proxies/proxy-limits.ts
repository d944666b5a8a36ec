/** The time limits of the proxy contract, in milliseconds. */
export const proxyLimits = {
  /** From a new leader reaching SERVER_ACTIVE until its first response through the proxy. */
  reachMs: 8000,
  /** Until a request that no node can answer gets an error. */
  errorMs: 15_000,
  /** From the new leader's first response until connections to the old one are closed. */
  cutMs: 15_000,
} as const;
