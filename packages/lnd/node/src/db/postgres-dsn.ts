import { GoValueError, parseGoInteger } from "@leaderlab/golang";
import {
  isUrlDsn,
  type PostgresSettings,
  parseSettings,
  redactDsn,
} from "../config/postgres-settings.ts";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError } from "./key-value-store.ts";

const sessionKinds = [
  "any",
  "read-write",
  "read-only",
  "primary",
  "standby",
  "prefer-standby",
] as const;

/** One way to log in: a server, with or without TLS, and the credentials. */
export interface PostgresDsn {
  /** A host name, an IP address, or the folder of a Unix socket. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  /** How long a login may take. Undefined means no limit. */
  readonly connectTimeoutMs?: number;
  /** The TLS settings, or undefined to connect without TLS. An unset value is empty. */
  readonly tls:
    | Readonly<Record<"mode" | "rootCertPath" | "certPath" | "keyPath" | "keyPassword", string>>
    | undefined;
  /** The kind of server that `target_session_attrs` asks for. */
  readonly sessionKind: (typeof sessionKinds)[number];
  /** Whether TLS starts without Postgres's own negotiation. */
  readonly isDirectTls: boolean;
  readonly usesChannelBinding: boolean;
  /** The settings that go to the server, such as `search_path`. */
  readonly parameters: PostgresSettings;
}

/** What a machine adds to a DSN. */
export interface PostgresEnvironment {
  /** Adds the defaults, the `PG…` variables and the service file. Throws a GoValueError. */
  complete(settings: PostgresSettings): PostgresSettings;
  /** Looks up a password in the password file. */
  findPassword(settings: PostgresSettings): string | undefined;
}

const defaults = { host: "localhost", port: "5432", user: "postgres" };
/** The settings that the driver consumes. All others go to the server. */
const driverSettings = new Set(
  `host port database user password passfile connect_timeout sslmode sslkey sslcert sslrootcert
  sslnegotiation sslpassword sslsni krbspn krbsrvname target_session_attrs service servicefile
  min_protocol_version max_protocol_version channel_binding statement_cache_capacity
  description_cache_capacity default_query_exec_mode`.split(/\s+/),
);

/**
 * Parses `--db.postgres.dsn`, which is `postgres://USER:PASSWORD@HOST:PORT,HOST:PORT/DATABASE?…` or
 * `host=… user=… dbname=…`. Returns the logins to try, in order. Throws a `DatabaseError` with
 * pgx's message, in which the password is redacted. Mirrors: pgx v5 pgconn.ParseConfig.
 */
export function parsePostgresDsn(
  dsn: string,
  environment?: PostgresEnvironment,
): readonly PostgresDsn[] {
  try {
    const form = isUrlDsn(dsn) ? "URL" : "keyword/value";
    const given = withContext(`failed to parse as ${form}`, () => parseSettings(dsn));
    const completed = withContext("failed to read service", () => environment?.complete(given));
    return listLogins({ ...defaults, ...(completed ?? given) }, environment);
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new DatabaseError(postgresTexts.cannotParse(redactDsn(dsn), error.message));
  }
}

/** Whether a host is the folder of a Unix socket. */
export function isSocketFolder(host: string): boolean {
  return host.startsWith("/");
}

function listLogins(
  settings: PostgresSettings & typeof defaults,
  environment: PostgresEnvironment | undefined,
): readonly PostgresDsn[] {
  const { user, connect_timeout: timeout = "0" } = settings;
  const connectTimeoutMs = withContext("invalid connect_timeout", () => parseTimeout(timeout));
  const ports = settings.port.split(",");
  const servers = settings.host.split(",").flatMap((host, index) => {
    const port = withContext("invalid port", () => parsePort(ports[index] ?? ports[0] ?? ""));
    const attempts = isSocketFolder(host)
      ? [undefined]
      : withContext("failed to configure TLS", () => listTlsAttempts(settings));
    return attempts.map((tls) => ({ host, port, tls }));
  });
  const bindings = ["prefer", "disable", "require"];
  const shared = {
    user,
    password: settings["password"] || (environment?.findPassword(settings) ?? ""),
    database: settings["database"] || user,
    ...(connectTimeoutMs > 0 && { connectTimeoutMs }),
    sessionKind: readChoice(settings, "target_session_attrs", sessionKinds),
    isDirectTls: settings["sslnegotiation"] === "direct",
    usesChannelBinding: readChoice(settings, "channel_binding", bindings) !== "disable",
    parameters: Object.fromEntries(
      Object.entries(settings).filter(([name]) => !driverSettings.has(name)),
    ),
  };
  return servers.map((server) => ({ ...shared, ...server }));
}

function listTlsAttempts(settings: PostgresSettings): readonly PostgresDsn["tls"][] {
  const { sslrootcert = "", sslcert = "", sslkey = "", sslpassword = "" } = settings;
  let mode = settings["sslmode"] || "prefer";
  if (mode === "prefer" && settings["sslnegotiation"] === "direct") mode = "require";
  if (sslrootcert === "system") mode = "verify-full";
  if (mode === "disable") return [undefined];
  if (!["allow", "prefer", "require", "verify-ca", "verify-full"].includes(mode)) {
    throw new GoValueError("sslmode is invalid");
  }
  if ((sslcert === "") !== (sslkey === "")) {
    throw new GoValueError('both "sslcert" and "sslkey" are required');
  }
  const paths = { rootCertPath: sslrootcert, certPath: sslcert, keyPath: sslkey };
  const tls = { mode, ...paths, keyPassword: sslpassword };
  if (mode === "allow") return [undefined, tls];
  return mode === "prefer" ? [tls, undefined] : [tls];
}

/** Returns a setting that has a fixed set of values, of which the first is the default. */
function readChoice<Choice extends string>(
  settings: PostgresSettings,
  name: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((candidate) => candidate === (settings[name] || choices[0]));
  if (choice === undefined) throw new GoValueError(`unknown ${name} value: ${settings[name]}`);
  return choice;
}

function parsePort(text: string): number {
  const port = parseInteger(text, 16, false);
  if (port === 0) throw new GoValueError("outside range");
  return port;
}

function parseTimeout(text: string): number {
  const seconds = parseInteger(text, 64, true);
  if (seconds < 0) throw new GoValueError("negative timeout");
  return seconds * 1000;
}

function parseInteger(text: string, bits: 16 | 64, isSigned: boolean): number {
  return Number(parseGoInteger(text, { bits, isSigned, anyBase: false }));
}

function withContext<T>(context: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new GoValueError(`${context} (${error.message})`);
  }
}
