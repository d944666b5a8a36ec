import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { parseMacaroon, serialiseMacaroon } from "@leaderlab/lnd-node/macaroon";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc/client";
import {
  adminMacaroon,
  assertRejected,
  assertSends,
  assertShowsHelp,
  call,
  reply,
  runScripted,
} from "../testing/scripted-node.ts";

const { BakeMacaroon, DeleteMacaroonID } = lnd.lightning.methods;
const { InitWallet, ChangePassword, UnlockWallet } = lnd.walletUnlocker.methods;
const clock = createVirtualClock(Date.UTC(2026, 0, 1));
const caveatsOf = (macaroon: Buffer = Buffer.alloc(0)) =>
  parseMacaroon(macaroon).caveats.map(({ id }) => id.toString());

test("constrainmacaroon adds each restriction as a caveat, without a node", async () => {
  const cases = {
    "--timeout 1": ["time-before 2026-01-01T00:00:01Z"],
    "--timeout 9223372036854775807": ["time-before 9999-12-31T00:00:00Z"],
    "--ip_address ::1 --custom_caveat_name a": ["ipaddr ::1", "lnd-custom a"],
    "--custom_caveat_name a --custom_caveat_condition b": ["lnd-custom a b"],
  };
  for (const [flags, caveats] of Object.entries(cases)) {
    const line = `constrainmacaroon /lnd/admin /bound ${flags}`;
    const { files, stdout, dialled } = await runScripted(line, { clock });
    assert.deepEqual(caveatsOf(files.get("/bound")), caveats);
    assert.deepEqual([stdout, dialled], ["Macaroon saved to /bound\n", []]);
  }
  await assertRejected({
    "constrainmacaroon /lnd/admin /b --timeout 9223372036854775808":
      "timeout must be greater than 0",
    "constrainmacaroon /lnd/admin /b --custom_caveat_name a --custom_caveat_condition b\tc":
      "unexpected white space found in custom caveat condition",
  });
  await assertShowsHelp("constrainmacaroon a", "constrainmacaroon a b c");
});

test("printmacaroon escapes its JSON as Go does, and refuses an id that is not lnd's", async () => {
  const bound = await runScripted("constrainmacaroon /lnd/admin /b --custom_caveat_name <&>");
  const printed = await runScripted(`printmacaroon ${bound.files.get("/b")?.toString("hex")}`);
  assert.match(printed.stdout, /^ {8}"lnd-custom \\u003c\\u0026\\u003e"$/m);
  const { stdout, dialled } = await runScripted("printmacaroon --macaroon_file /lnd/admin");
  const { version, permissions, caveats } = JSON.parse(stdout);
  assert.deepEqual([version, permissions, caveats, dialled], [2, ["info:read"], null, []]);
  const withId = (id: string) => {
    const macaroon = { ...parseMacaroon(adminMacaroon), id: Buffer.from(id, "hex") };
    return `printmacaroon ${serialiseMacaroon(macaroon).toString("hex")}`;
  };
  await assertRejected({ [withId("0203")]: "invalid macaroon version: 0203" });
  const { stderr } = await runScripted(withId("03ff"));
  assert.match(stderr, /^\[lncli\] unable to decode macaroon version: /);
  await assertShowsHelp("printmacaroon");
});

test("bakemacaroon prints or saves what the node bakes; with a root key it asks no node", async () => {
  const macaroon = adminMacaroon.toString("hex");
  const options = { replies: [reply(BakeMacaroon, { macaroon })] };
  const request = { permissions: [{ entity: "info", action: "read" }], root_key_id: 7 };
  await assertSends("bakemacaroon info:read --root_key_id 7", BakeMacaroon, request, options);
  assert.equal((await runScripted("bakemacaroon a:b", options)).stdout, `${macaroon}\n`);
  const saved = await runScripted("bakemacaroon a:b --save_to /new", options);
  assert.deepEqual(saved.files.get("/new"), adminMacaroon);
  assert.equal(saved.stdout, "Macaroon saved to /new\n");
  const offline = await runScripted(`bakemacaroon info:read --root_key ${"00".repeat(32)}`);
  assert.deepEqual([offline.stdout, offline.dialled], [`${macaroon}\n`, []]);
  await assertRejected({ "bakemacaroon a:b:c": "unable to parse permission tuple: a:b:c" });
  await assertSends("deletemacaroonid 7", DeleteMacaroonID, { root_key_id: 7 });
  await assertShowsHelp("bakemacaroon", "deletemacaroonid", "deletemacaroonid 1 2");
});

test("the time limit of a macaroon that is sent stays between 1970 and the year 9999", async () => {
  for (const [seconds, end] of [
    ["-9999999999999", "1970-01-01"],
    ["9999999999999", "9999-12-31"],
  ]) {
    const { dialled } = await runScripted(`--macaroontimeout=${seconds} getinfo`, { clock });
    const sent = Buffer.from(dialled[0]?.metadata["macaroon"] ?? "", "hex");
    assert.deepEqual(caveatsOf(sent), [`time-before ${end}T00:00:00.000Z`]);
  }
});

test("only the commands that need no wallet go without a macaroon", async () => {
  const sendsMacaroon = async (line: string) =>
    "macaroon" in ((await runScripted(line)).dialled[0]?.metadata ?? assert.fail(line));
  for (const line of ["create", "unlock", "changepassword", "state"]) {
    assert.equal(await sendsMacaroon(line), false, line);
  }
  for (const line of ["getinfo", "debuglevel", "version", "listpeers"]) {
    assert.equal(await sendsMacaroon(line), true, line);
  }
});

test("create asks again for a birthday or a window that is not a decimal number of its size", async () => {
  const [password, short] = ["12345678", "1234567"];
  const birthdays = ["-1", "0x1", String(2n ** 64n), String(2n ** 64n - 1n)];
  const windows = ["0x1", String(2 ** 31), "-1"];
  const start = [short, password, password, "X", " xprv "];
  const created = { wallet_password: Buffer.from(password), extended_master_key: "xprv" };
  const { calls, stdout } = await runScripted("create", {
    typed: [...start, ...birthdays, ...windows],
  });
  const numbers = { extended_master_key_birthday_timestamp: birthdays[3], recovery_window: -1 };
  assert.deepEqual(calls, [call(InitWallet, { ...created, ...numbers })]);
  assert.equal(
    stdout.match(/(mainnet\): |\n)\nInput an optional [^\n]*: \nUnable to parse /g)?.length,
    5,
  );
  assert.doesNotMatch(stdout, /CIPHER SEED/);
  const byDefault = await runScripted("create", { typed: [...start, "", ""] });
  assert.deepEqual(byDefault.calls, [call(InitWallet, { ...created, recovery_window: 2500 })]);
});

test("a stateless admin macaroon is saved for every user, and an incomplete file is removed", async () => {
  const save = (path: string) =>
    runScripted(`changepassword --stateless_init --save_to ${path}`, {
      typed: ["old", "new", "new"],
      replies: [reply(ChangePassword, { admin_macaroon: adminMacaroon })],
    });
  const { files, modes } = await save("/new");
  assert.deepEqual([files.get("/new"), modes.get("/new")], [adminMacaroon, 0o644]);
  const failed = await save("/full/new");
  assert.deepEqual([failed.code, failed.files.has("/full/new")], [1, false]);
  const alone = await runScripted("changepassword --save_to /new", { typed: ["a", "b", "b"] });
  assert.match(alone.stderr, /cannot set save_to parameter without stateless_init/);
});

test("version prints lncli's own version even when the node does not answer", async () => {
  const { GetVersion } = lnd.versioner.methods;
  const answered = await runScripted("version", { replies: [reply(GetVersion, { commit: "c" })] });
  assert.equal(JSON.parse(answered.stdout).lnd.commit, "c");
  const replies = [reply(GetVersion, new RpcError("UNAVAILABLE", "down"))];
  const { stdout, stderr } = await runScripted("version", { replies });
  assert.deepEqual(JSON.parse(stdout).lncli, JSON.parse(answered.stdout).lncli);
  assert.match(stderr, /unable fetch version from lnd: rpc error: code = Unavailable desc = down/);
});

test("the help of a command shows its description, and 0 as the default of a number", async () => {
  const { stdout } = await runScripted("help bakemacaroon");
  assert.match(stdout, /--root_key_id value .*\(default: 0\)\n/);
  assert.match(stdout, /\nDESCRIPTION:\n +\n +A permission is entity:action/);
});

test("a recovery window is a signed decimal number, and a number's flag has 64 bits", async () => {
  const unlock = (given: string) =>
    runScripted(`unlock ${given}`, {
      typed: ["password"],
      replies: [reply(lnd.state.methods.SubscribeState, { state: "LOCKED" })],
    });
  const request = { wallet_password: Buffer.from("password"), recovery_window: -1 };
  assert.deepEqual((await unlock("-- -1")).calls[1], call(UnlockWallet, request));
  assert.match((await unlock("0x1")).stderr, /invalid syntax/);
  for (const given of [`${2n ** 63n}`, `--recovery_window=${2n ** 63n}`]) {
    assert.match((await unlock(given)).stderr, /value out of range/);
  }
});
