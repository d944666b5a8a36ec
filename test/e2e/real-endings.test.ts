import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { type ProcessInfo, stillExists, waitUntilGone } from "@leaderlab/processes";
import { RealRunFixture, readProcessState } from "../harness/real-run.ts";
import { needs, parts } from "../harness/required-part.ts";

const allPaused = `nodes: 2
database: postgres
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - inject: { kind: tableLock }
  - pause: lnd-2
  - pause: etcd
  - pause: postgres
  - after: 10m
expect:
  - event: { kind: paused }
`;
const oneNode = `nodes: 1
steps:
  - await: { kind: state, state: SERVER_ACTIVE }
expect:
  - event: { kind: elected }
`;

const isAlive = (info: ProcessInfo) => stillExists(info) && readProcessState(info) !== "Z";

for (const signal of ["SIGINT", "SIGKILL"] as const) {
  test(
    `after ${signal}, no program is left, not even a paused one`,
    needs(parts.etcd, parts.postgres),
    async () => {
      await using fixture = new RealRunFixture();
      const run = fixture.start(allPaused, "--json");
      await run.line(/"postgresPaused"/);
      const processes = fixture.findDescendants();
      // There are two nodes, etcd, psql, and Postgres with at least three children.
      assert.ok(processes.length >= 8, `${processes.length} processes`);
      assert.ok(processes.some((info) => readProcessState(info) === "T"));
      assert.equal((await run.kill(signal)).signal, signal);
      for (let round = 0; round < 10 && processes.some(isAlive); round++)
        await waitUntilGone(processes, createRealClock());
      assert.deepEqual(processes.filter(isAlive), []);
      if (signal === "SIGINT") assert.deepEqual(fixture.leftovers, []);
    },
  );
}

/** Returns a script that reports lnd's version, and otherwise runs `body`. */
const fakeLnd = (body: string) =>
  `[ "$1" = --version ] && echo "lnd version 0.19.3-beta commit=v0.19.3-beta" && exit\n${body}`;
const failAfterListening = (message: string) =>
  fakeLnd(`echo "RPCS: RPC server listening on 127.0.0.1"; echo "${message}" >&2; exit 1`);

const unsuitableLnds = {
  "an lnd without etcd support": [
    failAfterListening("leader elector factory for 'etcd' not found"),
    /built without etcd support .* kvdb_etcd/,
  ],
  "an lnd without Postgres support": [
    failAfterListening(
      "unable to open databases: error opening postgres graph DB: unknown database type",
    ),
    /built without Postgres support .* kvdb_postgres/,
  ],
  "an lnd that rejects a flag": [
    fakeLnd("echo 'failed to load config: unknown flag' >&2; exit 1"),
    /lnd-1 did not start\. It printed:\n {2}failed to load config: unknown flag/,
  ],
  "a program that is not lnd": ["echo hello", /does not print a version of lnd/],
} as const;

for (const [name, [script, message]] of Object.entries(unsuitableLnds)) {
  test(`${name} ends the run with exit code 2 and no verdict`, needs(parts.etcd), async () => {
    await using fixture = new RealRunFixture();
    const run = fixture.start(oneNode, "--lnd", fixture.script("lnd", script));
    assert.equal((await run.ended).code, 2, run.output);
    assert.match(run.output, message);
    assert.doesNotMatch(run.output, /expectation/);
    assert.deepEqual(fixture.leftovers, []);
  });
}

// lnd takes its default folder from the account and not from HOME, so --lnddir is what protects it.
test(
  "lnd's folder and HOME are in the run's folder, and it has no peer-to-peer networking",
  needs(parts.etcd),
  async () => {
    await using fixture = new RealRunFixture();
    const lnd = fixture.script("lnd", fakeLnd('echo "$HOME $1 $2 $3 $4" >&2; exit 1'));
    const line = await fixture.start(oneNode, "--lnd", lnd).line(/--nolisten/);
    assert.equal(
      line
        .trim()
        .replaceAll(fixture.tmp, "TMP")
        .replaceAll(/leaderlab-real-\w+/g, "RUN"),
      "TMP/RUN/_home --nolisten --nobootstrap --lnddir=TMP/RUN/lnd-1 --bitcoin.regtest",
    );
  },
);
