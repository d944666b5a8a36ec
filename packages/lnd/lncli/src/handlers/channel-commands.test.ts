import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc/client";
import {
  assertRejected,
  assertSends,
  assertShowsHelp,
  call,
  reply,
  runScripted,
} from "../testing/scripted-node.ts";

const { methods } = lnd.lightning;
const { OpenChannel, CloseChannel, FundingStateStep, ConnectPeer } = methods;
const bytes = (hex: string) => Buffer.from(hex, "hex");
const json = (...shown: readonly object[]) =>
  shown.map((one) => `${JSON.stringify(one, undefined, 4)}\n`).join("");
const point = { funding_txid_str: "ab", output_index: 2 };
const opening = { node_pubkey: bytes("02"), local_funding_amount: 9, min_confs: 1 };

test("openchannel takes the node and the amounts as flags or as arguments", async () => {
  for (const given of ["02 9 3", "--node_key 02 9 3", "--local_amt 9 02 3", "02 9 --push_amt 3"]) {
    await assertSends(`openchannel ${given}`, OpenChannel, { ...opening, push_sat: 3 });
  }
  await assertSends("openchannel 02 --fundmax --channel_type anchors", OpenChannel, {
    ...opening,
    local_funding_amount: 0,
    fund_max: true,
    commitment_type: "ANCHORS",
  });
  await assertSends("openchannel 02 9 --base_fee_msat 0 --private", OpenChannel, {
    ...opening,
    use_base_fee: true,
    private: true,
  });
  const withMax = "cannot be set if attempting to commit the maximum amount out of the wallet";
  await assertRejected({
    openchannel: "node id argument missing",
    "openchannel 02": "either local_amt or fundmax must be specified",
    "openchannel 02 9 --fundmax": `local amount ${withMax}`,
    "openchannel 02 --fundmax --psbt": `psbt ${withMax}`,
    "openchannel 02 9 --channel_type old": "unsupported channel type old",
    "openchannel 02 9 --no_publish":
      "the --no_publish flag can only be used in combination with the --psbt flag",
  });
});

test("openchannel prints the funding transaction, and with --block also the open channel", async () => {
  const channel_point = { funding_txid_bytes: bytes("0102"), output_index: 3 };
  const updates = [{ chan_pending: { txid: bytes("0102") } }, { chan_open: { channel_point } }];
  const replies = [reply(OpenChannel, ...updates)];
  const pending = { funding_txid: "0201" };
  assert.equal((await runScripted("openchannel 02 9", { replies })).stdout, json(pending));
  const { stdout } = await runScripted("openchannel 02 9 --block", { replies });
  assert.equal(stdout, json(pending, { channel_point: "0201:3" }));
});

test("openchannel --connect accepts a peer that is connected already, but no other failure", async () => {
  const open = (message: string) =>
    runScripted("openchannel 02 9 --connect bob:1", {
      replies: [reply(ConnectPeer, new RpcError("UNKNOWN", message))],
    });
  const connecting = call(ConnectPeer, { addr: { pubkey: "02", host: "bob:1" } });
  const connected = await open("already connected to peer");
  assert.deepEqual(connected.calls, [connecting, call(OpenChannel, opening)]);
  const refused = await open("connection refused");
  assert.deepEqual([refused.code, refused.calls], [1, [connecting]]);
});

const pending_chan_id = bytes("0c");
const psbt_fund = { funding_address: "bc1", funding_amount: 9, psbt: bytes("01") };
const psbtReplies = [reply(OpenChannel, { psbt_fund, pending_chan_id })];
const verifying = call(FundingStateStep, {
  psbt_verify: { pending_chan_id, funded_psbt: bytes("02") },
});

test("openchannel --psbt asks for the funded PSBT, then for a signed one or a transaction", async () => {
  const psbt_shim = {
    pending_chan_id: createSeededRandom(1).nextBytes(32),
    base_psbt: bytes("04"),
    no_publish: true,
  };
  for (const [typed, signed] of [
    ["Aw==", { signed_psbt: bytes("03") }],
    ["0A0b", { final_raw_tx: bytes("0a0b") }],
  ] as const) {
    const { calls, stdout } = await runScripted(
      "openchannel 02 9 --psbt --base_psbt BA== --no_publish",
      { replies: psbtReplies, typed: ["Ag==", typed] },
    );
    assert.deepEqual(calls, [
      call(OpenChannel, { ...opening, funding_shim: { psbt_shim } }),
      verifying,
      call(FundingStateStep, { psbt_finalize: { pending_chan_id, ...signed } }),
    ]);
    assert.match(stdout, /^Starting .* ID 0c\.\nPay 9 satoshis to bc1.*\n.*=AQ==\nDo not publish/);
  }
});

test("a PSBT funding that fails is canceled, and the first error is reported", async () => {
  const clock = createVirtualClock();
  const refusals = ["no such output", "too late"].map((message) =>
    reply(FundingStateStep, new RpcError("UNKNOWN", message)),
  );
  const { calls, stdout, stderr } = await runScripted("openchannel 02 9 --psbt", {
    clock,
    typed: ["Ag=="],
    replies: [...psbtReplies, ...refusals],
  });
  const canceling = call(FundingStateStep, { shim_cancel: { pending_chan_id } });
  assert.deepEqual(calls.slice(1), [verifying, canceling]);
  assert.match(stdout, /\nCanceling PSBT funding flow for pending channel ID 0c\.\n$/);
  assert.equal(stderr, "[lncli] rpc error: code = Unknown desc = no such output\n");
  assert.equal(clock.pending, 0);
});

test("batchopenchannel reads a JSON list, and prints each channel's funding", async () => {
  const line = 'batchopenchannel [{"node_pubkey":"02","local_funding_amount":9,"private":true}]';
  const channels = [{ node_pubkey: bytes("02"), local_funding_amount: 9, private: true }];
  await assertSends(line, methods.BatchOpenChannel, { channels, min_confs: 1 });
  const pending_channels = [{ txid: bytes("0102"), output_index: 1 }];
  const replies = [reply(methods.BatchOpenChannel, { pending_channels })];
  const { stdout } = await runScripted(line, { replies });
  assert.equal(stdout, json({ funding_txid: "0201", funding_output_index: 1 }));
  await assertShowsHelp("batchopenchannel");
  const { stderr } = await runScripted('batchopenchannel [{"push_sat":"1"}]');
  const example = stderr.replace("[lncli] expected JSON such as ", "").replace("HEX", "02").trim();
  await assertSends(`batchopenchannel ${example}`, methods.BatchOpenChannel, {
    channels: [{ node_pubkey: bytes("02"), local_funding_amount: 500_000 }],
    min_confs: 1,
  });
});

test("a channel is named by its point, or by its transaction and output, as flags or arguments", async () => {
  for (const given of [
    "ab 2",
    "--chan_point ab:2",
    "--funding_txid ab --output_index 2",
    "--funding_txid ab 2",
    "--output_index 2 ab",
  ]) {
    const request = { channel_point: point, no_wait: true };
    await assertSends(`closechannel ${given}`, CloseChannel, request);
  }
  await assertSends("abandonchannel ab --i_know_what_i_am_doing", methods.AbandonChannel, {
    channel_point: { funding_txid_str: "ab" },
    i_know_what_i_am_doing: true,
  });
  await assertSends("updatechanstatus ab 2 --action auto", lnd.router.methods.UpdateChanStatus, {
    chan_point: point,
    action: "AUTO",
  });
  await assertRejected({
    closechannel: "funding txid argument missing",
    "updatechanstatus ab 2": 'action must be one of "enable", "disable", or "auto"',
  });
});

test("closechannel reports pending HTLCs and the closing transaction, with --block until it confirms", async () => {
  const replies = [
    reply(
      CloseChannel,
      { close_instant: { num_pending_htlcs: 2 } },
      { close_pending: { txid: bytes("0102") } },
      { chan_close: { closing_txid: bytes("0304") } },
    ),
  ];
  const { stdout, stderr } = await runScripted("closechannel ab", { replies });
  assert.equal(stderr, "Waiting for 2 pending HTLC(s) to resolve.\n");
  assert.equal(stdout, json({ closing_txid: "0201" }));
  const blocked = await runScripted("closechannel ab --block", { replies });
  assert.equal(blocked.stdout, json({ closing_txid: "0201" }, { closing_txid: "0403" }));
});

test("updatechanpolicy changes one channel or all, and marks the fields that it was given", async () => {
  const { UpdateChannelPolicy } = methods;
  const policy = {
    base_fee_msat: 1,
    fee_rate: 0.5,
    time_lock_delta: 40,
    partial_update: { base_fee_msat: true, fee_rate: true, time_lock_delta: true },
  };
  await assertSends("updatechanpolicy 1 0.5 40", UpdateChannelPolicy, { ...policy, global: true });
  for (const given of ["1 0.5 40 ab:2", "--fee_rate 0.5 --chan_point ab:2 1 40"]) {
    const request = { ...policy, chan_point: point };
    await assertSends(`updatechanpolicy ${given}`, UpdateChannelPolicy, request);
  }
  await assertSends(
    "updatechanpolicy --base_fee_msat 1 --fee_rate_ppm 7 --time_lock_delta 40 --min_htlc_msat 0 --inbound_base_fee_msat=-2 --inbound_fee_rate_ppm=-3",
    UpdateChannelPolicy,
    {
      ...policy,
      fee_rate: 0,
      fee_rate_ppm: 7,
      global: true,
      min_htlc_msat_specified: true,
      inbound_fee: { base_fee_msat: -2, fee_rate_ppm: -3 },
    },
  );
  await assertSends("updatechanpolicy --fee_rate_ppm 7 ab:2", UpdateChannelPolicy, {
    fee_rate_ppm: 7,
    chan_point: point,
    partial_update: { fee_rate: true },
  });
});

test("a listed channel has its short id in both forms, and the channel id of BOLT 2", async () => {
  const [block, transaction, output] = [700_001n, 0xff_fffdn, 0xfffdn];
  const scid = String(block * 2n ** 40n + transaction * 2n ** 16n + output);
  const channels = [{ chan_id: scid, channel_point: `0ff0${"00".repeat(29)}aa:${output}` }];
  const replies = [reply(methods.ListChannels, { channels })];
  const [shown] = JSON.parse((await runScripted("listchannels", { replies })).stdout).channels;
  assert.deepEqual(
    [shown.scid, shown.scid_str, shown.chan_id],
    [scid, "700001x16777213x65533", `aa${"00".repeat(29)}0ff2`],
  );
});

test("exportchanbackup prints or saves the backup of one channel or of all", async () => {
  const { ExportChannelBackup, ExportAllChannelBackups } = methods;
  const replies = [
    reply(ExportChannelBackup, { chan_backup: bytes("01") }),
    reply(ExportAllChannelBackups, { multi_chan_backup: { multi_chan_backup: bytes("02") } }),
  ];
  const run = (given: string) => runScripted(`exportchanbackup ${given}`, { replies });
  await assertSends("exportchanbackup ab:2", ExportChannelBackup, { chan_point: point });
  assert.equal((await run("ab:2")).stdout, json({ chan_point: "ab:2", chan_backup: "01" }));
  assert.match((await run("--all")).stdout, /"multi_chan_backup": +"02"/);
  for (const [given, saved] of Object.entries({ "--chan_point ab:2": "01", "--all": "02" })) {
    const { files, modes, stdout } = await run(`${given} --output_file /backup`);
    assert.deepEqual([files.get("/backup"), modes.get("/backup")], [bytes(saved), 0o644]);
    assert.equal(stdout, "");
  }
  await assertRejected({ exportchanbackup: "must specify chan_point if --all isn't set" });
});

test("a backup to verify or restore is hexadecimal digits or a file", async () => {
  const { VerifyChanBackup, RestoreChannelBackups } = methods;
  const options = { files: { "/backup": bytes("01") } };
  const chan_backups = { chan_backups: [{ chan_backup: bytes("01") }] };
  const multi = { multi_chan_backup: bytes("01") };
  for (const given of ["backup 01", "file /backup"]) {
    for (const [line, method, request] of [
      ["verifychanbackup --single_", VerifyChanBackup, { single_chan_backups: chan_backups }],
      ["verifychanbackup --multi_", VerifyChanBackup, { multi_chan_backup: multi }],
    ] as const) {
      await assertSends(line + given, method, request, options);
    }
    const restore = "restorechanbackup";
    await assertSends(
      `${restore} --single_${given}`,
      RestoreChannelBackups,
      { chan_backups },
      options,
    );
    await assertSends(`${restore} --multi_${given}`, RestoreChannelBackups, multi, options);
  }
  await assertShowsHelp("verifychanbackup", "restorechanbackup");
});

test("peers are connected by key and address, and disconnected by key", async () => {
  const addr = { pubkey: "02", host: "bob:1" };
  await assertSends("connect 02@bob:1 --perm", ConnectPeer, { addr, perm: true });
  await assertSends("connect 02@bob:1 --timeout 2m", ConnectPeer, { addr, timeout: 120 });
  for (const given of ["02", "--node_key 02"]) {
    await assertSends(`disconnect ${given}`, methods.DisconnectPeer, { pub_key: "02" });
  }
  const form = "target address expected in format: pubkey@host:port";
  await assertRejected({
    "connect 02": form,
    "connect 02@a@b": form,
    disconnect: "pubkey argument missing",
  });
});

test("the graph is asked about a node or a channel, and the announcement gains and loses addresses", async () => {
  await assertSends("getnodeinfo 02", methods.GetNodeInfo, { pub_key: "02" });
  await assertSends("getchaninfo 7", methods.GetChanInfo, { chan_id: 7 });
  await assertSends("getchaninfo --chan_point ab:2", methods.GetChanInfo, { chan_point: "ab:2" });
  await assertSends(
    "peers updatenodeannouncement --address_remove a --address_add b",
    lnd.peers.methods.UpdateNodeAnnouncement,
    {
      address_updates: [
        { action: "ADD", address: "b" },
        { action: "REMOVE", address: "a" },
      ],
    },
  );
});
