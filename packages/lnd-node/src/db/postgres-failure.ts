import { goDialError, goTexts } from "@leaderlab/golang";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";
import type { PostgresError } from "./postgres-connection.ts";
import type { PostgresDsn } from "./postgres-dsn.ts";

/**
 * The SQLSTATEs for serialization failure, deadlock, and a statement after either. The transaction
 * can safely be retried.
 */
const retryableCodes = new Set(["40001", "40P01", "25P02"]);
/** The SQLSTATEs for invalid authorization and invalid password. */
const authenticationCodes = new Set(["28000", "28P01"]);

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

/** Converts a failed login to the error of lnd's driver. Mirrors: pgx v5 pgconn.ConnectError. */
export function toConnectError(
  cause: unknown,
  dsn: PostgresDsn,
  { isTimeout }: { readonly isTimeout: boolean },
): DatabaseError {
  if (cause instanceof DatabaseError) return cause;
  const { user, database, host, port } = dsn;
  const reason = isTimeout
    ? postgresTexts.atAddress(host, port, host, postgresTexts.loginTimeout)
    : describeConnectError(cause, dsn);
  return new DatabaseError(postgresTexts.cannotConnect(user, database, reason), { cause });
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

function describeConnectError(error: unknown, dsn: PostgresDsn): string {
  const { host, port } = dsn;
  // Node reports an error for each address of a host name. pgx tries IPv4 first, so it reports the
  // IPv4 error.
  const addressErrors = error instanceof AggregateError ? (error.errors as PostgresError[]) : [];
  const ipv4 = addressErrors.find(({ address }) => address?.includes(".")) ?? addressErrors[0];
  const failure = ipv4 ?? (error as PostgresError);
  return failure.code === "ENOTFOUND"
    ? postgresTexts.resolving(goTexts.lookup(host, goTexts.noSuchHost))
    : postgresTexts.atAddress(failure.address ?? host, port, host, describeFailure(failure, dsn));
}

function describeFailure(failure: PostgresError, { host, port }: PostgresDsn): string {
  const problem = certificateProblem(failure.code ?? "", host);
  if (problem !== undefined) return postgresTexts.handshake(goTexts.distrusted(problem));
  if (failure.severity === undefined) {
    return postgresTexts.dialing(goDialError(`tcp ${failure.address ?? host}:${port}`, failure));
  }
  const isAuthentication = authenticationCodes.has(failure.code ?? "");
  const text = isAuthentication ? postgresTexts.authentication : postgresTexts.server;
  return text(formatStatementError(failure));
}

function certificateProblem(code: string, host: string): string | undefined {
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") return `certificate is not valid for ${host}`;
  if (/^CERT_(HAS_EXPIRED|NOT_YET)/.test(code))
    return "certificate has expired or is not yet valid";
  const isUnknownAuthority = /SELF_SIGNED|^UNABLE_TO_|^CERT_SIGNATURE/.test(code);
  return isUnknownAuthority ? "certificate signed by unknown authority" : undefined;
}
