import { goQuote, goTexts } from "@leaderlab/golang";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";

/** The address and credentials of a Postgres database. */
export interface PostgresDsn {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  /** How long a login may take. Undefined means no limit. */
  readonly connectTimeoutMs?: number;
  /** The TLS settings, or undefined to connect without TLS. An unset path is empty. */
  readonly tls:
    | Readonly<Record<"mode" | "rootCertPath" | "certPath" | "keyPath", string>>
    | undefined;
}

const defaults = { host: "localhost", port: "5432", user: "postgres" } as const;
const schemePattern = /^postgres(?:ql)?:\/\//;
/** Matches one `name=value` pair. A value may be single-quoted, with backslash escapes. */
const pairPattern = /\s*([a-z_]+)\s*=\s*(?:'((?:\\.|[^'\\])*)'|([^\s']*))\s*/y;

/**
 * Parses `--db.postgres.dsn`, which is either
 * `postgres://USER:PASSWORD@HOST:PORT/DATABASE?sslmode=…` or `host=… user=… dbname=…`. Ignores
 * libpq settings that have no effect here. Throws a `DatabaseError` with pgx's message, in which
 * the password is redacted. Mirrors: pgx v5 pgconn.ParseConfig.
 */
export function parsePostgresDsn(dsn: string): PostgresDsn {
  const settings = schemePattern.test(dsn) ? fromUrl(dsn) : fromPairs(dsn);
  const { host, port, user } = { ...defaults, ...settings };
  const connectTimeoutMs = 1000 * Number(settings["connect_timeout"]);
  return {
    host,
    port: readPort(dsn, port),
    user,
    password: settings["password"] ?? "",
    database: settings["dbname"] || user,
    tls: readTls(settings),
    ...(connectTimeoutMs > 0 && { connectTimeoutMs }),
  };
}

function readTls(settings: Settings): PostgresDsn["tls"] {
  const { sslmode: mode = "", sslrootcert = "", sslcert = "", sslkey = "" } = settings;
  if (["", "disable", "allow", "prefer"].includes(mode)) return undefined;
  if (!["require", "verify-ca", "verify-full"].includes(mode)) {
    throw new DatabaseError(postgresTexts.tlsConfig("sslmode is invalid"));
  }
  return { mode, rootCertPath: sslrootcert, certPath: sslcert, keyPath: sslkey };
}

type Settings = Readonly<Record<string, string>>;

function fromUrl(dsn: string): Settings {
  let url: URL;
  try {
    url = new URL(dsn.replace(schemePattern, "postgres://"));
  } catch {
    throw parseError(dsn, "URL", `parse ${goQuote(redact(dsn))}: ${goTexts.invalidSyntax}`);
  }
  const entries: [string, string][] = [
    ["host", decode(url.hostname).replace(/^\[|\]$/g, "")],
    ["port", url.port],
    ["user", decode(url.username)],
    ["password", decode(url.password)],
    ["dbname", decode(url.pathname.slice(1))],
    ...url.searchParams,
  ];
  return Object.fromEntries(entries.filter(([, value]) => value !== ""));
}

function fromPairs(dsn: string): Settings {
  const settings: Record<string, string> = {};
  pairPattern.lastIndex = 0;
  for (let offset = 0; offset < dsn.length; offset = pairPattern.lastIndex) {
    pairPattern.lastIndex = offset;
    const match = pairPattern.exec(dsn);
    if (match === null) throw parseError(dsn, "keyword/value", "invalid keyword/value");
    const [, name = "", quoted, plain = ""] = match;
    settings[name] = quoted?.replaceAll(/\\(.)/g, "$1") ?? plain;
  }
  return settings;
}

function readPort(dsn: string, text: string): number {
  const port = /^\d+$/.test(text) ? Number(text) : 0;
  if (port > 0 && port <= 65535) return port;
  throw parseError(dsn, schemePattern.test(dsn) ? "URL" : "keyword/value", "invalid port");
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function parseError(dsn: string, form: "URL" | "keyword/value", reason: string): DatabaseError {
  return new DatabaseError(postgresTexts.cannotParse(redact(dsn), form, reason));
}

/** Replaces the password in a DSN. */
function redact(dsn: string): string {
  return dsn
    .replace(/^(postgres(?:ql)?:\/\/[^:/@]*:)[^@]*@/, "$1xxxxxx@")
    .replace(/(password\s*=\s*)('(?:\\.|[^'\\])*'|\S*)/, "$1xxxxxx");
}
