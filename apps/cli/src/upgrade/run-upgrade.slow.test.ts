import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { ProcessGroup } from "@leaderlab/processes";
import { runAt } from "../testing/fake-terminal.ts";

type Env = Readonly<Record<string, string | undefined>>;

/** Does what the tests of an app do with the variables of a lab's `.env`. */
async function useLab(env: Env): Promise<void> {
  const run = async (...argv: string[]) => {
    const { stdout, stderr, ending } = await runAt(argv, { env, clock: createRealClock() });
    assert.deepEqual(ending, { code: 0 }, stderr);
    return stdout.trim();
  };
  const lncli = async (...argv: string[]) => {
    const node = [
      `--network=${env["LND_NETWORK"]}`,
      `--rpcserver=${env["LND_GRPC_HOST"]}`,
      `--tlscertpath=${env["LND_CERT_PATH"]}`,
      `--macaroonpath=${env["LND_MACAROON_PATH"]}`,
    ];
    return JSON.parse(await run("lncli", ...node, ...argv));
  };
  const { identity_pubkey: pubkey, block_height: height, alias } = await lncli("getinfo");
  assert.equal(pubkey, env["LND_PUBKEY"]);
  const { nodes } = await lncli("describegraph");
  const aliases = nodes.map((node: { alias: string }) => node.alias).sort();
  assert.deepEqual([alias, aliases], ["lnd", ["alice", "lnd"]]);
  const { payment_request: invoice } = await lncli("addinvoice", "--amt=21");
  assert.match(await run("calls"), /^lnd-1 +grpc +Lightning\.AddInvoice +OK/m);
  assert.match(await run("pay", invoice, "--from=alice"), /^alice paid lnd 21 sat/);
  await run("mine", "2");
  assert.equal(Number(await run("bitcoin-cli", "getblockcount")), height + 2);
  assert.match(await run("add-peer", "bob"), /bob/);
  assert.equal(await run("stop", "alice"), "alice is stopped");
}

test("an app written for a lab's .env runs under upgrade, even if another lab's is loaded", async (t) => {
  const runs: Promise<void>[] = [];
  const start: typeof ProcessGroup.start = async ({ env, onEnd }) => {
    runs.push(useLab(env).finally(() => onEnd({ code: 0, signal: null })));
    runs.at(-1)?.catch(() => {});
    return { signal: () => {} } as unknown as ProcessGroup;
  };
  t.mock.method(ProcessGroup, "start", start);
  const env = { LEADERLAB_API: "stale", BITCOIND_RPC_URL: "stale", LND_GRPC_HOST: "stale" };
  const { stdout } = await runAt("upgrade --from 0.20 --to 0.21 --json app".split(" "), {
    env,
    clock: createRealClock(),
  });
  assert.equal((await Promise.all(runs)).length, 2);
  const { status, verdict } = JSON.parse(stdout);
  assert.deepEqual([status, verdict], ["pass", "works"]);
});

test("upgrade accepts an lnd flag that the lab sets itself, and says that it ignores it", async () => {
  const flags =
    "upgrade --from 0.20 --to 0.21 --lnd-flag=--noseedbackup --lnd-flag=db.backend=bolt --".split(
      " ",
    );
  const { stdout, stderr } = await runAt([...flags, process.execPath, "--version"], {
    clock: createRealClock(),
  });
  assert.match(stderr, /ignoring --noseedbackup.*ignoring --db\.backend,/s);
  assert.match(stdout, /lnd 0\.21\.8: passed/);
});

test("a version's run is simulated, also for the program, even if LEADERLAB_REAL is set", async (t) => {
  const env = { LEADERLAB_REAL: "no-such-folder" };
  Object.assign(process.env, env);
  t.after(() => delete process.env["LEADERLAB_REAL"]);
  const program = [process.execPath, "-e", "process.exit(+('LEADERLAB_REAL' in process.env))"];
  const { stdout } = await runAt(
    [..."upgrade --from 0.21 --to 0.22 --json --".split(" "), ...program],
    {
      env,
      clock: createRealClock(),
    },
  );
  const { from, to } = JSON.parse(stdout);
  assert.deepEqual([from.passed, to.passed, to.isReal], [true, true, false]);
  assert.equal(from.program, "simulated lnd 0.21.8");
});
