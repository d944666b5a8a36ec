import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { startLnd } from "@leaderlab/cluster-core/standalone";
import { type Connection, type Lab, startLab } from "@leaderlab/lab-core";
import { startHurriedLab } from "../harness/hurried-lab.ts";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const unlock = (node: Connection, password = "leaderlab") =>
  callRest(node, "/v1/unlockwallet", { wallet_password: btoa(password) });

/** Plays an app's unlock screen, and then receives a payment of 1,000 satoshis. */
async function unlockAndGetPaid(lab: Lab, password?: string): Promise<void> {
  assert.deepEqual(await callRest(lab, "/v1/state"), { state: "LOCKED" });
  assert.match((await callRest(lab, "/v1/getinfo")).message, /^wallet locked, unlock it/);
  assert.match((await unlock(lab, "mistyped")).message, /^invalid passphrase/);
  assert.deepEqual(await unlock(lab, password), {});
  assert.equal((await lab.waitForLeader()).state, "SERVER_ACTIVE");
  await lab.counterparty.pay(await addInvoice(lab, 1000), { wait: true });
}

for (const options of [
  { nodes: 1 },
  { nodes: 3, clock: "virtual", ttl: "90s" },
  { nodes: 2, db: "etcd" },
  { nodes: 2, watchdog: true, fence: true, handover: true },
] as const) {
  test(`each leader of a locked lab waits for the password (${JSON.stringify(options)})`, async () => {
    await using lab = await startLab({ ...options, locked: true });
    const standbys = Array(options.nodes - 1).fill("WAITING_TO_START");
    assert.deepEqual(
      lab.status().nodes.map(({ state }) => state),
      ["LOCKED", ...standbys, "SERVER_ACTIVE"],
    );
    await unlockAndGetPaid(lab);
    await lab.node("lnd-1").kill();
    await lab.node("lnd-1").start();
    assert.equal((await lab.waitForLeader()).name, options.nodes === 1 ? "lnd-1" : "lnd-2");
    await unlockAndGetPaid(lab);
    assert.equal(lab.status().gainedMsat, 2_000_000);
    assert.ok(!lab.timeline.events.some(({ kind }) => kind === "violation"));
  });
}

test("a stored lab is locked for one start, and never serves before it is unlocked", async () => {
  using folder = temporaryFolder();
  const dir = folder.path;
  await using first = await startLab({ dir, nodes: 2 });
  const { LND_PUBKEY, LND_MACAROON_HEX } = first.env;
  await first.stop();
  await assert.rejects(
    startLab({ dir, locked: true, peers: ["bob"], channels: ["lnd:bob=100000"] }),
    /lnd-1 is locked.*Start once without `locked`/,
  );

  await using locked = await startLab({ dir, locked: true });
  const states = locked.timeline.events.flatMap((event) =>
    event.kind === "state" ? [event.state] : [],
  );
  assert.equal(states.includes("UNLOCKED"), false);
  assert.deepEqual(locked.env, { ...locked.env, LND_PUBKEY, LND_MACAROON_HEX });
  await unlockAndGetPaid(locked);
  assert.equal(locked.status().gainedMsat, 1_000_000);
  await locked.stop();

  await using third = await startLab({ dir });
  assert.equal(third.node("lnd").state, "SERVER_ACTIVE");
});

test("a lab whose password the app has changed opens with that password, and can start over", async () => {
  using folder = temporaryFolder();
  const dir = folder.path;
  await using first = await startLab({ dir, locked: true });
  const change = { current_password: btoa("leaderlab"), new_password: btoa("another one") };
  assert.ok((await callRest(first, "/v1/changepassword", change)).admin_macaroon);
  await first.waitForLeader();
  await first.stop();

  await assert.rejects(startLab({ dir }), /password was changed.*`locked: true`/);
  await using second = await startLab({ dir, locked: true });
  await unlockAndGetPaid(second, "another one");
  await second.stop();
  await using fresh = await startLab({ dir, fresh: true });
  assert.equal(fresh.node("lnd").state, "SERVER_ACTIVE");
});

test("a call that needs your node says that it is locked", async () => {
  await using lab = await startHurriedLab({ locked: true });
  await assert.rejects(lab.openChannel("lnd:alice=100000"), /lnd-1 is locked \(unlock it\)/);
});

test("a lab without nodes cannot be locked", async () => {
  await assert.rejects(startLab({ nodes: 0, peers: ["a"], locked: true }), /`locked` needs nodes/);
});

test("the right password ends a hold in LOCKED", { timeout: 30_000 }, async () => {
  await using lab = await startLab();
  lab.node("lnd-1").override({ holdIn: "LOCKED" });
  await lab.node("lnd-1").restart();
  await unlockAndGetPaid(lab);
});

test("a client's new wallet ends a hold in NON_EXISTING", { timeout: 30_000 }, async () => {
  await using node = await startLnd({ holdIn: "NON_EXISTING" });
  const client = { restUrl: node.restUrl, cert: node.cert, macaroon: "" } as Connection;
  const { cipher_seed_mnemonic } = await callRest(client, "/v1/genseed");
  const wallet = { cipher_seed_mnemonic, wallet_password: btoa("password") };
  assert.ok((await callRest(client, "/v1/initwallet", wallet)).admin_macaroon);
});

/** Unlocks a node through ChangePassword, and returns the admin macaroon of the reply. */
async function changePassword(lab: Lab, fields: object): Promise<string> {
  const passwords = { current_password: btoa("leaderlab"), new_password: btoa("leaderlab") };
  const reply = await callRest(lab, "/v1/changepassword", { ...passwords, ...fields });
  await lab.waitForLeader();
  return Buffer.from(reply.admin_macaroon, "base64").toString("hex");
}

const readEnvMacaroon = (lab: Lab) =>
  /^LND_MACAROON_HEX=(.*)$/m.exec(readFileSync(lab.status().envPath, "utf8"))?.[1] ?? "";

for (const options of [{ nodes: 1, seed: 1 }, { nodes: 2 }, { nodes: 2, db: "etcd" }] as const)
  test(`a new root key revokes every macaroon, and reaches .env (${JSON.stringify(options)})`, async () => {
    await using lab = await startLab({ ...options, locked: true });
    const getInfo = async (macaroon: string) =>
      (await callRest({ ...lab.node("lnd"), macaroon }, "/v1/getinfo")).message ?? "accepted";
    const failOver = async () => {
      await lab.node("lnd").restart();
      await lab.waitForLeader();
    };
    await unlockAndGetPaid(lab);
    const permissions = [{ entity: "info", action: "read" }];
    const baked = await callRest(lab, "/v1/macaroon", { permissions, root_key_id: 5 });
    // lnd changes the root key only on a node that has written its macaroon files.
    await failOver();
    await unlockAndGetPaid(lab);
    await failOver();
    const revoked = [baked.macaroon, readEnvMacaroon(lab)];
    await changePassword(lab, { new_macaroon_root_key: true });
    for (const macaroon of revoked) assert.match(await getInfo(macaroon), /signature mismatch/);
    assert.equal(await getInfo(readEnvMacaroon(lab)), "accepted");
    await failOver();
    await unlockAndGetPaid(lab);
  });

test("a stateless node takes the lab's commands, and has its files again after a plain unlock", async () => {
  await using lab = await startLab({ locked: true });
  assert.equal(await changePassword(lab, { stateless_init: true }), lab.macaroon);
  assert.deepEqual([existsSync(lab.macaroonPath), readEnvMacaroon(lab)], [false, ""]);
  await lab.counterparty.fund("lnd", 5000);
  await lab.openChannel("lnd:alice=100000");
  await lab.node("lnd").restart();
  await unlockAndGetPaid(lab);
  assert.equal(readEnvMacaroon(lab), readFileSync(lab.macaroonPath, "hex"));
});

test("a stored lab does not restore the macaroons of a stateless node", async () => {
  using folder = temporaryFolder();
  const options = { dir: folder.path, locked: true };
  await using first = await startLab(options);
  await changePassword(first, { stateless_init: true });
  await first.stop();
  await using lab = await startLab(options);
  assert.equal(existsSync(lab.macaroonPath), false);
});
