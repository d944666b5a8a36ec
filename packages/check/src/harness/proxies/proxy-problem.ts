/** Thrown when a proxy cannot be tested. The message says what to do. */
export class ProxyProblem extends Error {
  override readonly name = "ProxyProblem";
}
