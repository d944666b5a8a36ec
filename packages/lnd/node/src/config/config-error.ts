interface ConfigErrorOptions {
  readonly isLogged?: boolean;
  readonly showsUsageHint?: boolean;
}

/** An invalid configuration. The message is the one that lnd prints. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";
  /** Whether lnd also logs the error, which it does once its log is open. */
  readonly isLogged: boolean;
  /** Whether lnd also prints its usage hint. */
  readonly showsUsageHint: boolean;

  constructor(message: string, options: ConfigErrorOptions = {}) {
    super(message);
    this.isLogged = options.isLogged ?? false;
    this.showsUsageHint = options.showsUsageHint ?? false;
  }
}
