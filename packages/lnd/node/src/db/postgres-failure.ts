import { goDialError, goTexts } from "@leaderlab/golang";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";
import type { PostgresError } from "./postgres-connection.ts";
import { isSocketFolder, type PostgresDsn } from "./postgres-dsn.ts";

/**
 * The SQLSTATEs for serialization failure, deadlock, and a statement after either. The transaction
 * can safely be retried.
 */
const retryableCodes = new Set(["40001", "40P01", "25P02"]);
const invalidPasswordCode = "28P01";
/** The code of the error for a server that `target_session_attrs` rules out. */
export const wrongSessionCode = "WRONG_SESSION";

/** The error with which a fast shutdown or `pg_terminate_backend` ends a session. */
export const adminShutdownError = {
  severity: "FATAL",
  code: "57P01",
  message: "terminating connection due to administrator command",
};

/** Returns whether a transaction failed only because of a concurrent one. */
export function isConflict(error: unknown): boolean {
  return retryableCodes.has(getServerError(error)?.code ?? "");
}

/** Converts a statement's error to that of lnd's driver. Mirrors: pgx v5 pgconn.PgError. */
export function toStatementError(cause: unknown): DatabaseError {
  return new DatabaseError(formatStatementError(cause as PostgresError), { cause });
}

/** Converts the driver's error to that of a transaction. Mirrors: lnd sqldb.MapSQLError. */
export function toTransactionError(error: DatabaseError): DatabaseError {
  const cause = getServerError(error);
  if (cause === undefined || isConflict(error)) return error;
  return new DatabaseError(postgresTexts.unknown(formatStatementError(cause)), { cause });
}

/** One attempt to log in, and why it failed. */
export interface FailedLogin {
  readonly dsn: PostgresDsn;
  readonly cause: unknown;
  readonly isTimeout: boolean;
}

/** Converts failed logins to the error of lnd's driver. Mirrors: pgx v5 pgconn.ConnectError. */
export function toConnectError(failures: readonly FailedLogin[]): DatabaseError {
  const { dsn, cause } = failures.at(-1) as FailedLogin;
  const reasons = failures.map(describeConnectError).join("\n");
  const isUnresolved = failures.every((failure) => isLookupError(failure.cause as PostgresError));
  const reason = isUnresolved ? postgresTexts.resolving(reasons) : reasons;
  return new DatabaseError(postgresTexts.cannotConnect(dsn.user, dsn.database, reason), { cause });
}

/** Returns the server's response that caused a `DatabaseError`, if there was one. */
function getServerError(error: unknown): PostgresError | undefined {
  const cause = error instanceof DatabaseError ? (error.cause as PostgresError) : undefined;
  return cause?.severity === undefined ? undefined : cause;
}

function formatStatementError({ severity, message, code }: PostgresError): string {
  if (severity === undefined || code === undefined) return postgresTexts.connectionLost;
  return postgresTexts.statement(severity, message, code);
}

function describeConnectError({ dsn, cause, isTimeout }: FailedLogin): string {
  const { host } = dsn;
  // Node reports an error for each address of a host name. pgx tries IPv4 first, so it reports the
  // IPv4 error.
  const addressErrors = cause instanceof AggregateError ? (cause.errors as PostgresError[]) : [];
  const ipv4 = addressErrors.find(({ address }) => address?.includes(".")) ?? addressErrors[0];
  const failure = ipv4 ?? (cause as PostgresError);
  if (isLookupError(failure)) return goTexts.lookup(host, goTexts.noSuchHost);
  const address = formatAddress(dsn, failure.address ?? host);
  const reason = isTimeout ? postgresTexts.loginTimeout : describeFailure(failure, host, address);
  return postgresTexts.atAddress(address, host, reason);
}

function isLookupError({ code }: PostgresError): boolean {
  return code === "ENOTFOUND" || code === "EAI_AGAIN";
}

function formatAddress({ host, port }: PostgresDsn, ip: string): string {
  if (isSocketFolder(host)) return `${host.replace(/\/$/, "")}/.s.PGSQL.${port}`;
  return ip.includes(":") ? `[${ip}]:${port}` : `${ip}:${port}`;
}

function describeFailure(failure: PostgresError, host: string, address: string): string {
  const { code = "", message } = failure;
  if (code === wrongSessionCode) return postgresTexts.wrongSession(message);
  if (message.includes("does not support SSL")) return postgresTexts.tlsRefused;
  const problem = certificateProblem(code, host);
  if (problem !== undefined) return postgresTexts.handshake(goTexts.distrusted(problem));
  if (failure.severity === undefined) {
    const network = isSocketFolder(host) ? "unix" : "tcp";
    return postgresTexts.dialing(goDialError(`${network} ${address}`, failure));
  }
  const text = code === invalidPasswordCode ? postgresTexts.authentication : postgresTexts.server;
  return text(formatStatementError(failure));
}

function certificateProblem(code: string, host: string): string | undefined {
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") return `certificate is not valid for ${host}`;
  if (/^CERT_(HAS_EXPIRED|NOT_YET)/.test(code))
    return "certificate has expired or is not yet valid";
  const isUnknownAuthority = /SELF_SIGNED|^UNABLE_TO_|^CERT_SIGNATURE/.test(code);
  return isUnknownAuthority ? "certificate signed by unknown authority" : undefined;
}
