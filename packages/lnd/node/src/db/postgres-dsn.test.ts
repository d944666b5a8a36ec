import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { findUrlProblem } from "../config/postgres-settings.ts";
import type { ConnectPostgres } from "./postgres-connection.ts";
import { parsePostgresDsn } from "./postgres-dsn.ts";
import { createPostgresEnvironment } from "./postgres-environment.ts";
import { wrongSessionCode } from "./postgres-failure.ts";
import { logIn } from "./postgres-login.ts";

const listServers = (dsn: string) =>
  parsePostgresDsn(dsn)
    .map(({ host, port, tls }) => `${host} ${port}${tls ? " tls" : ""}`)
    .join(", ");

test("both forms list hosts and sockets, with or without TLS, in the order to try them", () => {
  const cases = {
    "postgres://a:1,b:2/lnd?sslmode=disable": "a 1, b 2",
    "postgres://a,b:2/lnd?sslmode=require": "a 2 tls, b 2 tls",
    "postgresql://bob@[::1]": "::1 5432 tls, ::1 5432",
    "postgres://bob@/lnd?host=/run/pg&port=7": "/run/pg 7",
    "postgres://a/lnd?host=b&host=c&sslmode=allow": "b 5432, b 5432 tls",
    "host=/run/pg,b port = 1,2 sslmode='verify-ca'": "/run/pg 1, b 2 tls",
  };
  for (const [dsn, servers] of Object.entries(cases)) assert.equal(listServers(dsn), servers, dsn);
});

test("values are unescaped, and settings that the driver does not know go to the server", () => {
  for (const dsn of [
    "postgres://bob:it's%20a@b@db/other?dbname=lnd&search_path=x",
    String.raw`host=db user=bob password='it\'s a@b' dbname=lnd search_path=x`,
  ]) {
    const { user, password, database, parameters } = parsePostgresDsn(dsn)[0] ?? {};
    assert.deepEqual(
      [user, password, database, parameters],
      ["bob", "it's a@b", "lnd", { search_path: "x" }],
    );
  }
});

test("variables, a service file and a password file complete a DSN", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const [PGSERVICEFILE, PGPASSFILE] = [join(folder, "services"), join(folder, "passwords")];
  writeFileSync(PGSERVICEFILE, "[a]\r\nhost=db\r\ndbname=lnd\r\nport=1\r\n[b]\r\nhost=other\r\n");
  writeFileSync(PGPASSFILE, "db:1:*:bob:wrong\ndb:2:*:bob:p\\:w\n");
  const variables = { PGSERVICEFILE, PGPASSFILE, PGUSER: "bob", PGHOST: "ignored" };
  const [login] = parsePostgresDsn("service=a port=2", createPostgresEnvironment(variables));
  assert.deepEqual(
    [login?.host, login?.port, login?.database, login?.user, login?.password],
    ["db", 2, "lnd", "bob", "p:w"],
  );
});

test("an invalid DSN is refused with the text of lnd 0.21", () => {
  const refusals = {
    nonsense: "`nonsense`: failed to parse as keyword/value (invalid keyword/value)",
    "host=h port=x password=secret":
      '`host=h port=x password=xxxxx`: invalid port (strconv.ParseUint: parsing "x": invalid syntax)',
    "postgres://a:secret@h/x?target_session_attrs=x":
      "`postgres://a:xxxxx@h/x?target_session_attrs=x`: unknown target_session_attrs value: x",
  };
  for (const [dsn, text] of Object.entries(refusals)) {
    assert.throws(() => parsePostgresDsn(dsn), { message: `cannot parse ${text}` });
  }
  assert.match(findUrlProblem("postgres://a:1,b/x") ?? "", /invalid port ":1,b" after host$/);
});

test("no message quotes any part of a password, however malformed the DSN is", () => {
  for (const dsn of [
    "postgres://a:top/secret@h/x",
    "postgres://a:top#secret@h/x",
    "postgres://a:top@secret@h:0/x",
    "postgres://a:%top secret@h/x",
    "Postgres://a:topsecret@h/x",
    "a:topsecret@h/x",
    "postgres://h:0/x?password=top&sslpassword=secret",
    "password='top secret",
    "password=top secret",
    String.raw`password = 'top\' a=secret' port=x`,
    "password=top:secret port=x",
  ]) {
    assert.throws(
      () => parsePostgresDsn(dsn),
      (error: Error) => !/top|secret/.test(`${error.message} ${findUrlProblem(dsn)}`),
      dsn,
    );
  }
});

/** Logs in to servers that are named after their behavior, and returns those that were tried. */
async function tryServers(hosts: string, kind: string): Promise<string> {
  const tried: string[] = [];
  const connect: ConnectPostgres = async ({ host, sessionKind }, signal) => {
    tried.push(host);
    if (host === "frozen") await new Promise((done) => signal.addEventListener("abort", done));
    const isWrongKind = sessionKind !== "any" && !sessionKind.endsWith(host);
    const codes: Record<string, string> = { down: "ECONNREFUSED", locked: "28P01" };
    const code = codes[host] ?? (isWrongKind ? wrongSessionCode : undefined);
    if (code !== undefined) throw Object.assign(new Error(host), { code });
    return { run: async () => [], close() {} };
  };
  const dsn = `host=${hosts} sslmode=disable connect_timeout=1 target_session_attrs=${kind}`;
  const clock = createVirtualClock();
  const options = { logins: parsePostgresDsn(dsn), connect, clock };
  const outcome = logIn(options, new AbortController().signal).then(
    () => "connected",
    (error: Error) => `${error.message.split("\n\t").length - 1} failures`,
  );
  await clock.advance(5000);
  return `${await outcome}: ${tried.join()}`;
}

test("a login moves on to the next server, except after a wrong password", async () => {
  const cases = [
    ["down,frozen,standby,primary,down", "primary", "connected: down,frozen,standby,primary"],
    ["primary,down", "prefer-standby", "connected: primary,down,primary"],
    ["down,locked,primary", "any", "2 failures: down,locked"],
  ] as const;
  for (const [hosts, kind, outcome] of cases) assert.equal(await tryServers(hosts, kind), outcome);
});
