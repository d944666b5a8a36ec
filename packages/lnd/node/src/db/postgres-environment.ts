import { existsSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { readFile } from "@leaderlab/files";
import { GoValueError } from "@leaderlab/golang";
import type { PostgresSettings } from "../config/postgres-settings.ts";
import { isSocketFolder, type PostgresEnvironment } from "./postgres-dsn.ts";

/** The settings whose variable is not `PG` and the name in upper case without underscores. */
const irregularVariables: PostgresSettings = {
  application_name: "PGAPPNAME",
  connect_timeout: "PGCONNECT_TIMEOUT",
  timezone: "PGTZ",
};
const settingsWithVariables = [
  ...Object.keys(irregularVariables),
  ...`host port database user password passfile options service servicefile target_session_attrs
  sslmode sslkey sslcert sslrootcert sslpassword sslnegotiation`.split(/\s+/),
];
const socketFolders = ["/var/run/postgresql", "/private/tmp", "/tmp"];

/** Returns this machine's defaults for a DSN. Mirrors: pgx v5 pgconn.ParseConfig. */
export function createPostgresEnvironment(
  variables: Readonly<Record<string, string | undefined>> = process.env,
): PostgresEnvironment {
  const fromVariables = settingsWithVariables.flatMap((name) => {
    const variable = irregularVariables[name] ?? `PG${name.replaceAll("_", "").toUpperCase()}`;
    return variables[variable] ? [[name, variables[variable]]] : [];
  });
  const base: PostgresSettings = { ...readDefaults(), ...Object.fromEntries(fromVariables) };
  return {
    complete(given) {
      const { service, servicefile = "" } = { ...base, ...given };
      return { ...base, ...(service !== undefined && readService(servicefile, service)), ...given };
    },
    findPassword,
  };
}

function readDefaults(): PostgresSettings {
  const host = socketFolders.find((folder) => existsSync(folder)) ?? "localhost";
  try {
    const { username, homedir } = userInfo();
    const inTlsFolder = (name: string) => join(homedir, ".postgresql", name);
    const [sslcert, sslkey] = [inTlsFolder("postgresql.crt"), inTlsFolder("postgresql.key")];
    const sslrootcert = inTlsFolder("root.crt");
    return {
      host,
      user: username,
      passfile: join(homedir, ".pgpass"),
      servicefile: join(homedir, ".pg_service.conf"),
      ...(existsSync(sslcert) && existsSync(sslkey) && { sslcert, sslkey }),
      ...(existsSync(sslrootcert) && { sslrootcert }),
    };
  } catch {
    // In a container, the user may have no entry in /etc/passwd.
    return { host };
  }
}

/** Reads one section of a service file, which is in INI format. */
function readService(path: string, service: string): PostgresSettings {
  const lines = tryReadLines(path);
  if (lines === undefined) throw new GoValueError(`failed to read service file: ${path}`);
  const start = lines.indexOf(`[${service}]`);
  if (start < 0) throw new GoValueError(`unable to find service: ${service}`);
  const settings: Record<string, string> = {};
  for (const line of lines.slice(start + 1)) {
    if (line.startsWith("[")) break;
    const [, name, value = ""] = /^(\w+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (name !== undefined) settings[name === "dbname" ? "database" : name] = value;
  }
  return settings;
}

/** Finds the first server's line, `HOST:PORT:DATABASE:USER:PASSWORD`, in which `*` matches all. */
function findPassword(settings: PostgresSettings): string | undefined {
  const { passfile = "", database = "", user } = settings;
  const [host = "", port] = ["host", "port"].map((name) => settings[name]?.split(",")[0]);
  const wanted = [isSocketFolder(host) ? "localhost" : host, port, database, user];
  const entries = (tryReadLines(passfile) ?? []).map((line) =>
    [...line.matchAll(/(?:^|:)((?:\\.|[^:\\])*)/g)].map(([, field = ""]) =>
      field.replaceAll(/\\([:\\])/g, "$1"),
    ),
  );
  const isMatch = (fields: readonly string[]) =>
    fields.length === 5 && wanted.every((value, index) => ["*", value].includes(fields[index]));
  return entries.find(isMatch)?.[4];
}

/** Reads a file without its comments and its lines' outer white space. */
function tryReadLines(path: string): readonly string[] | undefined {
  try {
    const lines = String(readFile(path)).split("\n");
    return lines.map((line) => line.trim()).filter((line) => !line.startsWith("#"));
  } catch {
    return undefined;
  }
}
