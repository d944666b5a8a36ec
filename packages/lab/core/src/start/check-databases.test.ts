import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { after, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { readDatabaseOptions } from "../options/database-options.ts";
import { checkDatabases } from "./check-databases.ts";

/** It hangs up on every client, so only the DSNs' text counts. */
const listener = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
await once(listener, "listening");
after(() => listener.close());
const { port } = listener.address() as AddressInfo;
const server = `127.0.0.1:${port}`;

const check = async (postgres: readonly string[], election = true) =>
  checkDatabases(readDatabaseOptions({ postgres, election }, 2), createRealClock());

test("DSNs that name different databases are refused, unless there is no election", async () => {
  for (const dsns of [
    [`postgres://lnd@${server}/one`, `postgres://lnd@${server}/two`],
    [`postgres://lnd@${server}/one`, `postgres://lnd@${server}/one?dbname=two`],
    [`postgres://lnd@${server}/one`, `host=127.0.0.1 port=${port} dbname=two`],
  ]) {
    await assert.rejects(check(dsns), { name: "OptionError", message: /"one", "two"/ });
    await check(dsns, false);
  }
});

test("one database may be reached with different logins, addresses and notations", async () => {
  const dsns = [
    `postgres://lnd_1@${server}/l%6Ed`,
    `host=localhost port=${port} user=lnd_2 dbname=lnd`,
  ];
  await assert.doesNotReject(check(dsns));
});

test("two DSNs in one value are refused without being quoted", async () => {
  const dsn = `postgres://lnd:hunter2@${server}/lnd`;
  for (const separator of [",", ", ", " ", ";"]) {
    await assert.rejects(check([dsn + separator + dsn]), {
      name: "OptionError",
      message: /^(?!.*hunter2).*several DSNs/,
    });
  }
  await check([`postgres://lnd@${server},${server}/lnd`]);
});
