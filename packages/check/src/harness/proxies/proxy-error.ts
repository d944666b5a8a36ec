/** Thrown when a proxy cannot be tested. The message says what to do. */
export class ProxyError extends Error {
  /** Earlier releases called the class `ProxyProblem`, and programs may still test for that name. */
  override readonly name = "ProxyProblem";
}

/** The proxy's own configuration test has failed. */
export class RejectedConfigError extends ProxyError {}
