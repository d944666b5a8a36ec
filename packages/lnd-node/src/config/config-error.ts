interface ConfigErrorOptions {
  readonly isLogged?: boolean;
  readonly isUsage?: boolean;
}

/** A configuration that lnd refuses; the message is lnd's. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";
  /** Whether lnd's log is open by then, so that it contains the error too. */
  readonly isLogged: boolean;
  /** Whether lnd also points to its help. */
  readonly isUsage: boolean;

  constructor(message: string, options: ConfigErrorOptions = {}) {
    super(message);
    this.isLogged = options.isLogged ?? false;
    this.isUsage = options.isUsage ?? false;
  }
}
