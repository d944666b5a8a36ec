import assert from "node:assert/strict";
import { createECDH } from "node:crypto";
import { test } from "node:test";
import { lightning, walletKit } from "@leaderlab/proto/lnd";
import { assertSends, call, reply, runScripted } from "../testing/scripted-node.ts";

const { ListChannels, CloseChannel, SubscribeCustomMessages } = lightning.methods;

test("closeallchannels force-closes an inactive channel only if the user agrees", async () => {
  const channels = [{ channel_point: "ab:0", active: true }, { channel_point: "ab:1" }];
  const [cooperative, forced] = [false, true].map((force, output_index) =>
    call(CloseChannel, { channel_point: { funding_txid_str: "ab", output_index }, force }),
  );
  for (const [flags, answer, expected] of [
    ["-s", "no", [cooperative]],
    ["-s", "yes", [cooperative, forced]],
    ["-s --force", "no", []],
    ["-s --force --inactive_only", "yes", [forced]],
  ] as const) {
    const options = { typed: [answer], replies: [reply(ListChannels, { channels })] };
    const { calls } = await runScripted(`closeallchannels ${flags}`, options);
    assert.deepEqual(calls.slice(1), expected, `${flags}: ${answer}`);
  }
});

test("subscribecustom prints each message in hex", async () => {
  const replies = [
    reply(SubscribeCustomMessages, { peer: Buffer.of(2), type: 40_000, data: Buffer.of(255) }),
  ];
  const { stdout } = await runScripted("subscribecustom", { replies });
  assert.equal(stdout, "Received from peer 02: type=40000, data=ff\n");
});

test("wallet listsweeps prints numbers for amounts and enums, and omits empty fields", async () => {
  const output_details = [{ output_type: "SCRIPT_TYPE_WITNESS_V1_TAPROOT" as const }];
  const transaction_details = { transactions: [{ amount: "-5", output_details }] };
  const replies = [reply(walletKit.methods.ListSweeps, { transaction_details })];
  const { stdout } = await runScripted("wallet listsweeps --verbose", { replies });
  assert.deepEqual(JSON.parse(stdout).Sweeps.TransactionDetails, {
    transactions: [{ amount: -5, output_details: [{ output_type: 9 }] }],
  });
});

test("wallet bumpforceclosefee sends its fee rate as the starting one", async () => {
  await assertSends(
    "wallet bumpforceclosefee ab:2 --sat_per_vbyte 3 --deadline_delta 4 --force",
    walletKit.methods.BumpForceCloseFee,
    {
      chan_point: { funding_txid_str: "ab", output_index: 2 },
      starting_feerate: 3,
      deadline_delta: 4,
      immediate: true,
    },
  );
});

test("encryptdebugpackage collects only what was asked for, and writes it to a file", async () => {
  const key = createECDH("secp256k1").generateKeys("hex", "compressed");
  const { calls, files } = await runScripted(
    `encryptdebugpackage ${key} --peers --output_file /out`,
  );
  assert.deepEqual(
    calls.map(({ path }) => path.split("/").at(-1)),
    ["GetInfo", "GetDebugInfo", "GetNetworkInfo", "ListPeers"],
  );
  assert.match(
    String(files.get("/out")),
    /^{"ephemeral_public_key":"\w{66}","encrypted_payload":"\w+"}$/,
  );
});
