import { goDialError, goTexts } from "@leaderlab/golang";
import { postgresTexts } from "../errors/postgres-texts.ts";
import type { PostgresDsn } from "./postgres-dsn.ts";

/** The SQLSTATEs for serialization failure and deadlock. The transaction can safely be retried. */
const retryableCodes = new Set(["40001", "40P01"]);
/** The SQLSTATEs for invalid authorization and invalid password. */
const authenticationCodes = new Set(["28000", "28P01"]);

interface PostgresError extends Error {
  /** SQLSTATE, or Node's code for a socket error. */
  readonly code?: string;
  readonly severity?: string;
  readonly address?: string;
  readonly port?: number;
}

/** Returns whether a transaction failed only because of a concurrent one. */
export function isConflict(error: unknown): boolean {
  return retryableCodes.has((error as PostgresError).code ?? "");
}

/** Returns whether the driver gave up waiting for a response. Its error has no code. */
export function isQueryTimeout(error: unknown): boolean {
  return error instanceof Error && error.message === "Query read timeout";
}

/** Formats a statement's error as lnd's driver does. Mirrors: pgx v5 pgconn.PgError. */
export function formatStatementError(error: unknown): string {
  const { severity, message, code } = error as PostgresError;
  if (severity === undefined || code === undefined) return message ?? String(error);
  return postgresTexts.statement(severity, message, code);
}

/** Formats a connection error as lnd's driver does. Mirrors: pgx v5 pgconn.ConnectError. */
export function formatConnectError(error: unknown, dsn: PostgresDsn): string {
  const { user, database, host, port } = dsn;
  // Node reports an error for each address of a host name. pgx tries IPv4 first, so it reports the
  // IPv4 error.
  const addressErrors = error instanceof AggregateError ? (error.errors as PostgresError[]) : [];
  const ipv4 = addressErrors.find(({ address }) => address?.includes(".")) ?? addressErrors[0];
  const failure = ipv4 ?? (error as PostgresError);
  const reason =
    failure.code === "ENOTFOUND"
      ? postgresTexts.resolving(goTexts.lookup(host, goTexts.noSuchHost))
      : postgresTexts.atAddress(failure.address ?? host, port, host, describeFailure(failure, dsn));
  return postgresTexts.cannotConnect(user, database, reason);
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
