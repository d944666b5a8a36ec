import assert from "node:assert/strict";
import { test } from "node:test";
import { parseDsn } from "./addresses.ts";

function summarize(dsn: string): string {
  const { user, host, port, database } = parseDsn(dsn, new Map()) ?? {};
  return `${user} ${host} ${port} ${database}`;
}

test("an @ in a parameter of a Postgres URL does not end the user's name or password", () => {
  for (const [dsn, expected] of [
    ["postgres://db:1/lnd?user=a&password=p@ss", "a db 1 lnd"],
    ["postgres://db/lnd?user=a@azure", "a@azure db 5432 lnd"],
    ["postgres://db?user=a&password=p@ss", "a db 5432 a"],
    ["postgresql://a:secret@db:1/lnd?application_name=lnd@one", "a db 1 lnd"],
    ["postgres://[::1]:1/lnd?user=a@azure", "a@azure [::1] 1 lnd"],
    [`postgres://a:\${PASS:?unset}@db/lnd?application_name=lnd@one`, "a db 5432 lnd"],
  ] as const)
    assert.equal(summarize(dsn), expected, dsn);
});

test("no part of an unescaped password is taken for the host, which reports print", () => {
  for (const password of ["p@ss", "p/ss", "p?ss", "p?s=s", "1p/s?s=s", "$(cat /run/pass)"])
    assert.equal(summarize(`postgres://a:${password}@db/lnd?sslmode=disable`), "a db 5432 lnd");
});

test("a placeholder such as @INDEX@ stays in the user or the host, and never exposes the password", () => {
  for (const [dsn, expected] of [
    ["postgres://lnd_@index@:secret@db/lnd", "lnd_@index@ db 5432 lnd"],
    ["postgres://lnd_@POD-INDEX@@db/lnd", "lnd_@POD-INDEX@ db 5432 lnd"],
    ["postgres://lnd:secret@@HOST@:1/lnd", "lnd @host@ 1 lnd"],
    ["postgres://lnd:abc@@tail@db/lnd", "lnd db 5432 lnd"],
    ["postgres://lnd:secret@db/lnd_@ENV@", "lnd db 5432 lnd_@ENV@"],
    ["postgres://lnd:secret@db-@N@:1/lnd", "lnd db-@n@ 1 lnd"],
    ["postgres://lnd@@HOST@:1/lnd", "lnd @host@ 1 lnd"],
  ] as const)
    assert.equal(summarize(dsn), expected, dsn);
});
