/** Thrown when a proxy cannot be tested. The message says what to do. */
export class ProxyError extends Error {
  /** The name that the class had in earlier releases, which programs may compare. */
  override readonly name = "ProxyProblem";
}

/** The proxy's own configuration test has failed. */
export class RejectedConfigError extends ProxyError {}
