/** The errors of lnd's Postgres driver, which lnd passes on. Recorded from pgx v5. */
export const postgresTexts = {
  cannotParse: (dsn: string, reason: string) => `cannot parse \`${dsn}\`: ${reason}`,
  /** Several reasons go on lines of their own. */
  cannotConnect: (user: string, database: string, reasons: string) =>
    `failed to connect to \`user=${user} database=${database}\`:` +
    (reasons.includes("\n") ? `\n${reasons}`.replaceAll("\n", "\n\t") : ` ${reasons}`),
  atAddress: (address: string, host: string, reason: string) => `${address} (${host}): ${reason}`,
  wrongSession: (reason: string) => `ValidateConnect failed: ${reason}`,
  tlsRefused: "tls error: server refused TLS connection",
  dialing: (reason: string) => `dial error: ${reason}`,
  authentication: (reason: string) => `failed SASL auth: ${reason}`,
  server: (reason: string) => `server error: ${reason}`,
  statement: (severity: string, message: string, code: string) =>
    `${severity}: ${message} (SQLSTATE ${code})`,
  resolving: (reason: string) => `hostname resolving error: ${reason}`,
  /** This and the next were not recorded. */
  tlsConfig: (reason: string) => `failed to configure TLS (${reason})`,
  handshake: (reason: string) => `failed to write startup message: ${reason}`,
  /** The message of Go's database/sql for a call after `Close`. */
  closed: "sql: database is closed",
  /** A query that exceeded `--db.postgres.timeout`. */
  timeout: "timeout: context deadline exceeded",
  loginTimeout: "failed to receive message: timeout: context deadline exceeded",
  connectionLost: "unexpected EOF",
  /** How lnd wraps an error of the server in a transaction. */
  unknown: (reason: string) => `unknown postgres error: ${reason}`,
  /** lnd's critical log line after a failed read. */
  panic: (reason: string) => `Caught unhandled error: ${reason}`,
  tombstoned: "invoices bucket tombstoned, please switch back to native SQL",
  networkMismatch: (stored: string, own: string) =>
    `database network mismatch: the database was previously used with network '${stored}', but lnd ` +
    `is now configured for network '${own}'. To fix this, either point lnd at a different database ` +
    `or reconfigure lnd to use network '${stored}'`,
  /** Not in lnd, which hangs silently. */
  migrationsStuck: (needed: number) =>
    "leaderlab: the SQL migrations have used up every connection, so the start hangs, as in lnd. " +
    `Pass --db.postgres.maxconnections=${needed} or more.`,
  /** lnd's message when a serializable transaction keeps conflicting. */
  retriesExceeded: "db tx retries exceeded",
} as const;
