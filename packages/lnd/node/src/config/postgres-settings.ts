import { GoValueError, goQuote, goTexts, parseGoUrl, splitGoHostPort } from "@leaderlab/golang";
import { hiddenInput, showInput } from "../errors/flag-texts.ts";

/** Connection settings by their libpq names, except that `dbname` is `database`. */
export type PostgresSettings = Readonly<Record<string, string>>;

/** Matches `name=value`, where the value is quoted or ends at white space. */
const pairPattern = /([^=]*)=\s*(?:'((?:\\.|[^'\\])*)('?)|((?:\\.|[^\s\\])*)(\\?)\s?)/sy;

/** Whether a DSN is a URL rather than a list of `name=value` pairs. */
export function isUrlDsn(dsn: string): boolean {
  return /^postgres(?:ql)?:\/\//.test(dsn);
}

/**
 * Returns why Go cannot parse a DSN as a URL, which lnd requires of both forms, or undefined if it
 * can. Unlike Go's message, this one quotes no part of a password.
 */
export function findUrlProblem(dsn: string): string | undefined {
  const tryParse = (text: string) => {
    try {
      parseGoUrl(text);
      return undefined;
    } catch (error) {
      if (error instanceof GoValueError) return error.message;
      throw error;
    }
  };
  const redacted = redactDsn(dsn);
  const inPassword = goTexts.parseUrl(
    goQuote(redacted),
    "write it as a URL, and percent-encode the password",
  );
  return tryParse(dsn) && (tryParse(redacted) ?? inPassword);
}

/** Parses either form of a DSN. Throws a GoValueError. Mirrors: pgx v5 pgconn.ParseConfig. */
export function parseSettings(dsn: string): PostgresSettings {
  const entries = isUrlDsn(dsn) ? parseUrl(dsn) : parsePairs(dsn);
  return Object.fromEntries(
    entries.map(([name, value]) => [name === "dbname" ? "database" : name, value]),
  );
}

type Entry = readonly [name: string, value: string];

function parseUrl(dsn: string): readonly Entry[] {
  const problem = findUrlProblem(dsn);
  if (problem !== undefined) throw new GoValueError(problem);
  const { host, path } = parseGoUrl(dsn);
  const [, user = "", password = ""] = /^[^/]*\/\/([^:/?#]*)(?::([^/?#]*))?@/.exec(dsn) ?? [];
  const servers = host.split(",").map(splitServer);
  const join = (parts: readonly string[]) => parts.filter((part) => part !== "").join();
  const entries: readonly Entry[] = [
    ["host", decode(join(servers.map((server) => server.host)))],
    ["port", join(servers.map((server) => server.port))],
    ["user", decode(user)],
    ["password", decode(password)],
    ["database", decode(path).replace(/^\/+/, "")],
  ];
  const [, query] = /^[^?#]*\?([^#]*)/.exec(dsn) ?? [];
  // The query overrides the rest, and the first of its values for a name counts.
  const overrides = [...new URLSearchParams(query)].toReversed();
  return [...entries.filter(([, value]) => value !== ""), ...overrides];
}

function splitServer(text: string): { readonly host: string; readonly port: string } {
  const hasPort = text.includes(":") && !text.endsWith("]");
  return hasPort ? splitGoHostPort(text) : { host: text.replaceAll(/[[\]]/g, ""), port: "" };
}

function parsePairs(dsn: string): readonly Entry[] {
  const entries: Entry[] = [];
  pairPattern.lastIndex = 0;
  while (pairPattern.lastIndex < dsn.length) {
    const [, rawName = "", quoted, closingQuote, plain = "", backslash] =
      pairPattern.exec(dsn) ?? [];
    const name = rawName.trim();
    if (name === "") throw new GoValueError("invalid keyword/value");
    if (backslash) throw new GoValueError("invalid backslash");
    if (closingQuote === "") {
      throw new GoValueError("unterminated quoted string in connection info string");
    }
    const value = (quoted ?? plain).replaceAll("\\\\", "\\").replaceAll("\\'", "'");
    if (name !== "user" || value !== "") entries.push([name, value]);
  }
  return entries;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * Replaces the passwords in a DSN, which may be malformed. It hides more than pgx does: a password
 * runs up to the last `@` of a URL, and otherwise up to the next setting.
 */
export function redactDsn(dsn: string): string {
  if (/^[^=]*:\/\//.test(dsn)) {
    return dsn
      .replaceAll(/(password=).*?(?=&\w+=|$)/gis, `$1${hiddenInput}`)
      .replace(/(:\/\/[^:/]*:).*@/s, `$1${hiddenInput}@`);
  }
  if (!/^\s*\w+\s*=/.test(dsn)) return dsn.includes(":") ? hiddenInput : showInput(dsn);
  const password = /(password\s*=\s*)(?:'(?:\\.|[^'\\])*'?)?(?:\\.|.)*?(?=\s+\w+\s*=|$)/gis;
  return dsn.replaceAll(password, `$1${hiddenInput}`);
}
