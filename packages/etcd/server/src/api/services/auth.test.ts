import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { auth, cluster, kv, lease, maintenance, watch } from "@leaderlab/proto/etcd";
import { type CallSettings, createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { startEtcd } from "../../start-etcd.ts";
import { callOutcome, embeddedEtcd } from "../../testing/embedded-etcd.ts";
import { recordingLog } from "../../testing/parsed-flags.ts";
import { createServerAuth } from "../auth/create-auth.ts";

const { Put, Range } = kv.methods;
const { UserAdd, UserGrantRole, RoleAdd, RoleGet, RoleGrantPermission, RoleRevokePermission } =
  auth.methods;
const bytes = (text: string) => Buffer.from(text, "latin1");
const denied = "PERMISSION_DENIED etcdserver: permission denied";
const options = { clock: "virtual", bcryptCost: 4 } as const;

async function logIn(client: RpcClient, name: string, password = "pw"): Promise<CallSettings> {
  const { token } = await client.unary(auth.methods.Authenticate, { name, password });
  return { metadata: { token } };
}

/** Turns auth on, with the users root and alice, each with a role of that name. */
async function enableAuth(client: RpcClient) {
  for (const name of ["root", "alice"]) {
    await client.unary(UserAdd, { name, password: "pw" });
    await client.unary(RoleAdd, { name });
    await client.unary(UserGrantRole, { user: name, role: name });
  }
  await client.unary(auth.methods.AuthEnable, {});
  return { root: await logIn(client, "root"), alice: await logIn(client, "alice") };
}

for (const members of [1, 3]) {
  test(`a revoked permission ends at once for a user who is logged in, and others stay (members: ${members})`, async (t) => {
    await using etcd = await (members === 1
      ? startEtcd(options)
      : startEtcd({ ...options, members }));
    const [admin, client] = [0, members - 1].map((at) =>
      createRpcClient(new URL(etcd.endpoints[at] ?? "").host),
    );
    assert.ok(admin && client);
    t.after(() => {
      admin.close();
      client.close();
    });
    const { root } = await enableAuth(admin);
    const single = { key: bytes("\xe0") };
    const range = { key: bytes("\xe0"), range_end: bytes("\xf0") };
    for (const perm of [single, range]) {
      await admin.unary(
        RoleGrantPermission,
        { name: "alice", perm: { permType: "READWRITE", ...perm } },
        root,
      );
    }
    const alice = await logIn(client, "alice");
    const access = async (text: string) => {
      const key = bytes(text);
      const stream = client.bidi(watch.methods.Watch, alice);
      stream.send({ create_request: { key } });
      const { value: created } = await stream[Symbol.asyncIterator]().next();
      stream.cancel();
      const [read, write] = [
        client.unary(Range, { key }, alice),
        client.unary(Put, { key }, alice),
      ];
      return [...(await Promise.all([callOutcome(read), callOutcome(write)])), !created.canceled];
    };
    /** A linearizable read shows that the member has applied the change. */
    const revoke = async (perm: typeof single) => {
      await admin.unary(RoleRevokePermission, { role: "alice", ...perm }, root);
      await client.unary(Range, single, root);
    };
    const [allowed, refused] = [
      ["OK", "OK", true],
      [denied, denied, false],
    ];
    assert.deepEqual(await access("\xe1"), allowed);
    await revoke(range);
    assert.deepEqual([await access("\xe1"), await access("\xe0")], [refused, allowed]);
    const { perm } = await admin.unary(RoleGet, { role: "alice" }, root);
    assert.deepEqual(perm, [{ permType: "READWRITE", ...single, range_end: bytes("") }]);
    await revoke(single);
    assert.deepEqual(await access("\xe0"), refused);
    await assert.rejects(revoke(single), {
      message: "etcdserver: permission is not granted to the role",
    });
  });
}

test("status and lists need a login, and maintenance and changes of members need the role root", async () => {
  await using server = await embeddedEtcd(options);
  const { client } = server;
  const { root, alice } = await enableAuth(client);
  const { Alarm, Status, Defragment, Hash, Snapshot } = maintenance.methods;
  const { MemberList, MemberAdd } = cluster.methods;
  const learner = { peerURLs: ["http://lab:1"], isLearner: true };
  const snapshot = async (as: CallSettings) => {
    for await (const _piece of client.serverStream(Snapshot, {}, as));
  };
  const calls: readonly (readonly [string, (as: CallSettings) => Promise<unknown>])[] = [
    ["OK", (as) => client.unary(Status, {}, as)],
    ["OK", (as) => client.unary(MemberList, {}, as)],
    ["OK", (as) => client.unary(Alarm, { action: "GET" }, as)],
    [denied, (as) => client.unary(Alarm, { action: "DEACTIVATE" }, as)],
    [denied, (as) => client.unary(Defragment, {}, as)],
    [denied, (as) => client.unary(Hash, {}, as)],
    [denied, (as) => client.unary(MemberAdd, learner, as)],
    [denied, snapshot],
  ];
  for (const [forAlice, call] of calls) {
    const outcomes = [
      await callOutcome(call({})),
      await callOutcome(call(alice)),
      await callOutcome(call(root)),
    ];
    assert.deepEqual(
      outcomes,
      ["INVALID_ARGUMENT etcdserver: user name is empty", forAlice, "OK"],
      String(call),
    );
  }
  await assert.rejects(
    client.unary(MemberAdd, { peerURLs: ["nonsense"] }),
    /given member URLs are invalid/,
  );
});

test("a new password ends the user's logins, and a wrong one is refused", async () => {
  await using server = await embeddedEtcd(options);
  const { client } = server;
  const { root, alice } = await enableAuth(client);
  const { UserChangePassword } = auth.methods;
  await client.unary(UserChangePassword, { name: "alice", password: "new" }, root);
  await assert.rejects(client.unary(maintenance.methods.Status, {}, alice), /invalid auth token/);
  await assert.rejects(logIn(client, "alice"), /authentication failed/);
  await logIn(client, "alice", "new");
  const hashedPassword = btoa(server.etcd.core.auth.passwordOf("root").passwordHash ?? "");
  await client.unary(UserChangePassword, { name: "alice", hashedPassword }, root);
  await logIn(client, "alice");
  await assert.rejects(
    client.unary(UserChangePassword, { name: "alice", hashedPassword: "*" }, root),
  );
});

test("on a member of several, a lease is renewed and shown only to users who may use its keys", async () => {
  await using etcd = await startEtcd({ ...options, members: 1 });
  const client = createRpcClient(new URL(etcd.endpoints[0] ?? "").host);
  using _closing = { [Symbol.dispose]: () => client.close() };
  const { ID } = await client.unary(lease.methods.LeaseGrant, { TTL: 60 });
  const { ID: bare } = await client.unary(lease.methods.LeaseGrant, { TTL: 60 });
  await client.unary(Put, { key: bytes("k"), lease: ID });
  const { root, alice } = await enableAuth(client);
  const renew = (as: CallSettings, id = ID) => {
    const stream = client.bidi(lease.methods.LeaseKeepAlive, as);
    stream.send({ ID: id });
    return callOutcome(stream[Symbol.asyncIterator]().next());
  };
  const show = (keys: boolean, as: CallSettings) =>
    callOutcome(client.unary(lease.methods.LeaseTimeToLive, { ID, keys }, as));
  assert.deepEqual([await renew(root), await renew(alice)], ["OK", denied]);
  assert.deepEqual(
    [await show(true, root), await show(true, alice), await show(false, alice)],
    ["OK", denied, "OK"],
  );
  for (const outcome of [await renew({}, bare), await show(false, {})])
    assert.match(outcome, /user name is empty/);
});

test("a cost of bcrypt outside 4 to 31 causes a warning", () => {
  const { log, lines } = recordingLog();
  for (const bcryptCost of [3, 4, 31, 32]) {
    createServerAuth(
      { bcryptCost },
      { clock: createVirtualClock(), random: createSeededRandom(1), log },
    );
  }
  assert.deepEqual(
    lines.map((line) => line["given-cost"]),
    [3, 32],
  );
});
