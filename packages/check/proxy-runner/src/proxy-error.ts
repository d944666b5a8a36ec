/** Thrown when a proxy cannot be tested. The message says what to do. */
export class ProxyError extends Error {
  override readonly name = "ProxyError";
}

/** The proxy's own configuration test has failed. */
export class RejectedConfigError extends ProxyError {
  /** The directive that the installed nginx lacks, if that is the reason. */
  readonly unknownDirective: string | undefined;

  constructor(message: string, unknownDirective?: string) {
    super(message);
    this.unknownDirective = unknownDirective;
  }
}
