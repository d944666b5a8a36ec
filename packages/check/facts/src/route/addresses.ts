import { hasPlaceholder, maxDsnLength } from "@leaderlab/check-model";

/** A server that lnd dials. */
export interface Address {
  readonly host: string;
  /** Undefined if it is not in the checked files. */
  readonly port: number | undefined;
}

/** Returns whether a host is a loopback address, a Unix socket or empty. */
export const isLocalHost = (host: string) =>
  /^(?:localhost$|127\.|0\.0\.0\.0$|\[?::1?\]?$|\/|$)/.test(host);

/** Parses `db.etcd.host`, which is `[SCHEME://]HOST[:PORT]`. gRPC defaults to port 443. */
export function parseEtcdHost(text: string): Address & { readonly scheme: string | undefined } {
  const [, scheme, host = text, port] = /^(?:(\w+):\/\/\/?)?(.*?)(?::(\d+))?\/?$/s.exec(text) ?? [];
  const isKnown = port !== undefined || !hasPlaceholder(host);
  return { scheme, host: host.toLowerCase(), port: isKnown ? Number(port ?? 443) : undefined };
}

/** The parts of a Postgres DSN that decide which tables a node uses. */
export interface PostgresTarget extends Address {
  /** Undefined if lnd logs in under the name of its system user. */
  readonly user: string | undefined;
  readonly database: string;
  readonly schema: string;
  readonly requiresTls: boolean;
  /** Undefined if a placeholder may decide it. */
  readonly verifiesServer: boolean | undefined;
}

/**
 * Returns the index of the `?` that starts a URL's parameters, or else the length of the DSN. It must
 * follow a valid host and port: otherwise it is part of an unescaped password.
 */
function findQueryIndex(dsn: string): number {
  // Placeholders and IPv6 addresses can contain a URL's delimiters.
  const masked = dsn.replace(/\$\{[^}]*\}|\[[\w:]*\]/g, (text) => "0".repeat(text.length));
  // Matches `postgres://user:pa?ss@host:5432/db` if it is followed by `?name=`.
  const beforeQuery = /^\w+:\/\/(?:[^?]*@)?(?:[^:/?@]|:(?=\d+[,/?]|\$))*(?:\/[^?]*)?(?=\?\w+=)/;
  return (beforeQuery.exec(masked)?.[0] ?? dsn).length;
}

/**
 * Matches `USER:PASSWORD@`, and captures the user. Both may contain an @, so the match ends where
 * every later @ belongs to a placeholder, as in `db-@N@/lnd`.
 */
const userInfo = String.raw`([^:]*?)(?::.*?)?@(?=(?:[^@]|@[\w-]+@(?![\w@]))*$)`;
/** Matches a placeholder such as `${HOST:?unset}`, which may contain a URL's delimiters. */
const variable = String.raw`\$\{[^}]*\}`;
/** Matches `postgres://USER:PASSWORD@HOST:PORT/DATABASE?QUERY`, and captures all but the password. */
const dsnUrl = new RegExp(
  String.raw`^postgres(?:ql)?://(?:${userInfo})?((?:${variable}|[^/?])*)(?:/((?:${variable}|[^?])*))?(?:\?(.*))?$`,
  "s",
);

/** Parses a DSN that is a URL or has `name=value` pairs. Returns undefined for anything else, such as a placeholder. */
export function parseDsn(
  dsn: string,
  env: ReadonlyMap<string, string>,
): PostgresTarget | undefined {
  if (dsn.length > maxDsnLength) return undefined;
  const queryIndex = findQueryIndex(dsn);
  const url = dsnUrl.exec(dsn.slice(0, queryIndex));
  if (url === null && !/(?:^|\s)(?:host|dbname)\s*=/.test(dsn)) return undefined;
  const [, user, authority = "", path, query = dsn.slice(queryIndex + 1)] = url ?? [];
  const pairs = url === null ? dsn.replace(/password\s*=\s*(?:'[^']*'|\S*)/, "") : query;
  const getParameter = (name: string) =>
    new RegExp(`(?:^|[\\s&]|-c ?)${name}\\s*=\\s*'?([^\\s&']+)`).exec(pairs)?.[1];
  const [, urlHost, urlPort] = /^(.*?)(?::(\d+))?$/s.exec(authority) ?? [];
  const host = getParameter("host") ?? (urlHost || env.get("PGHOST")) ?? "";
  const port = getParameter("port") ?? urlPort ?? env.get("PGPORT");
  // A placeholder may expand to a host with a port.
  const defaultPort = hasPlaceholder(host) ? undefined : 5432;
  const database = getParameter("dbname") ?? (path || env.get("PGDATABASE"));
  const sslMode = getParameter("sslmode") ?? env.get("PGSSLMODE");
  const rootCert = getParameter("sslrootcert") ?? env.get("PGSSLROOTCERT");
  // With a root certificate, pgx treats `require` as `verify-ca`.
  const isVerified =
    sslMode?.startsWith("verify") || rootCert === "system" || (sslMode === "require" && !!rootCert);
  // A placeholder at the end of a DSN may add any parameter.
  const isOpen = hasPlaceholder(sslMode ?? (url ? query || path || authority : pairs));
  return {
    host: host.toLowerCase(),
    port: port === undefined ? defaultPort : Number(port) || undefined,
    user: getParameter("user") ?? (user || env.get("PGUSER")),
    database: database ?? getParameter("user") ?? user ?? "",
    schema: getParameter("search_path") ?? "public",
    requiresTls: /^(?:require|verify)/.test(getParameter("sslmode") ?? ""),
    verifiesServer: isVerified || (isOpen ? undefined : false),
  };
}
