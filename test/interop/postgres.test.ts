import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { after, before, describe, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { listPostgresDatabases } from "@leaderlab/lnd-node";
import { lnd } from "@leaderlab/proto";
import { createRpcClient } from "@leaderlab/rpc/client";
import { revokeLeader } from "../harness/contenders.ts";
import { type EtcdTarget, startEtcdTarget, targetName } from "../harness/etcd-target.ts";
import { type LndCommand, portsOpen, startLndCommand } from "../harness/lnd-command.ts";
import { rest, statesUntil } from "../harness/lnd-peer.ts";
import { type RealPostgres, startRealPostgres } from "../harness/real-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.postgres), timeout: 120_000 };

describe(`lnd nodes on a real PostgreSQL, with their election on ${targetName}`, options, () => {
  const folder = temporaryFolder();
  let postgres: RealPostgres;
  let etcd: EtcdTarget;
  before(async () => {
    postgres = await startRealPostgres(folder.path);
    etcd = await startEtcdTarget(folder.path);
  });
  after(async () => {
    await etcd[Symbol.asyncDispose]();
    await postgres[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });

  test("a pooler's alias counts as the database that it leads to", async (t) => {
    const url = new URL(postgres.dsn);
    const pooler = createServer((client) => {
      client.once("data", (startup) => {
        const server = connect(Number(url.port), url.hostname);
        // The names have the same length, so the message's header stays right.
        server.write(startup.toString("latin1").replace("my_alias", "postgres"), "latin1");
        for (const socket of [client, server]) socket.on("error", () => {});
        client.pipe(server).pipe(client);
      });
    }).listen(0, "127.0.0.1");
    t.after(() => pooler.close());
    await once(pooler, "listening");
    const { port } = pooler.address() as AddressInfo;
    const list = (name: string) =>
      listPostgresDatabases(
        [postgres.dsn, `postgres://${url.username}@127.0.0.1:${port}/${name}?sslmode=disable`],
        createRealClock(),
      );
    assert.deepEqual(await list("my_alias"), ["postgres"]);
    assert.deepEqual(await list("template1"), ["postgres", "template1"]);
  });

  async function start(name: string, isContending: boolean) {
    const election = [
      `--db.etcd.host=${etcd.address}`,
      "--db.etcd.disabletls",
      "--cluster.enable-leader-election",
      "--cluster.etcd-election-prefix=leader",
      "--cluster.leader-session-ttl=60",
      `--cluster.id=${name}`,
    ];
    const node = await startLndCommand(
      folder.path,
      [
        "--noseedbackup",
        "--db.backend=postgres",
        `--db.postgres.dsn=${postgres.dsn}`,
        ...(isContending ? election : []),
      ],
      { lndDir: `${folder.path}/${name}` },
    );
    await node.process.line(portsOpen);
    return node;
  }

  async function identityOf(node: LndCommand): Promise<string> {
    const reply = await rest(node, "/v1/getinfo", { macaroon: node.macaroon });
    return JSON.parse(reply.body).identity_pubkey;
  }

  test("after kill -9 of the leader, the next leader opens the same wallet", async () => {
    const first = await start("lnd-1", true);
    await statesUntil(first, "SERVER_ACTIVE");
    const second = await start("lnd-2", true);
    const client = createRpcClient(`127.0.0.1:${second.rpcPort}`, {
      insecureSkipVerify: true,
    });
    const { state } = await client.unary(lnd.state.methods.GetState, {});
    client.close();
    assert.equal(state, "WAITING_TO_START");
    const identity = await identityOf(first);
    await first.process.kill("SIGKILL");
    await revokeLeader(etcd.client, "leader");
    await statesUntil(second, "SERVER_ACTIVE");
    assert.equal(await identityOf(second), identity);
    assert.deepEqual(await second.process.kill("SIGTERM"), { code: 0, signal: null });
  });

  test("without an election, two nodes serve at once with the same identity", async () => {
    const nodes = [await start("lnd-3", false), await start("lnd-4", false)];
    for (const node of nodes) await statesUntil(node, "SERVER_ACTIVE");
    const [one, other] = await Promise.all(nodes.map(identityOf));
    assert.equal(one, other);
    for (const node of nodes) await node.process.kill("SIGTERM");
  });
});
