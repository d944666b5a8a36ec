import { connect } from "../chain/steps.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, foreignAddress, list, text } from "../values.ts";
import {
  deposit,
  mineTo,
  newAddress,
  type OnChain,
  recordCoins,
  recordWallet,
  sendCoins,
  skipEvents,
} from "./lnd-steps.ts";
import { createOpenCoin, openScript, spendOpenCoins } from "./raw-transaction.ts";

/** A block reward, from its block until it is spent. */
export async function reward(s: Story, v: OnChain): Promise<void> {
  await mineTo(s, v, await newAddress(s, alice));
  await s.pause(1.5);
  // lnd usually announces a reward as unconfirmed first, but that is a race.
  v.events.taken = Math.max(0, v.events.lines.length - 1);
  await recordWallet(s, v, "mined");
  await s.mine(98);
  await sendCoins(s, "after 99 confirmations");
  await s.mine(1);
  await recordWallet(s, v, "mature");
  await sendCoins(s, "everything", { amount: 0, send_all: true });
  await recordWallet(s, v, "spent");
  await s.mine(1);
  await recordWallet(s, v, "spend confirmed");
}

/** Deposits from bitcoind's wallet, and payments at the estimate and at chosen rates. */
export async function spending(s: Story, v: OnChain): Promise<void> {
  const amounts = {
    [await newAddress(s, alice)]: 0.4,
    [await newAddress(s, alice, "NESTED_PUBKEY_HASH")]: 0.2,
    [await newAddress(s, alice, "TAPROOT_PUBKEY")]: 0.1,
  };
  await v.miner.ask("sendmany", "", amounts);
  await recordWallet(s, v, "three deposits");
  await sendCoins(s, "from unconfirmed coins");
  await s.mine(1);
  await recordWallet(s, v, "deposits confirmed");
  await recordCoins(s, "deposits confirmed");
  await s.get("estimate", alice, "/v2/wallet/estimatefee/6");
  await s.get(
    "quote",
    alice,
    `/v1/transactions/fee?AddrToAmount[${foreignAddress}]=50000&target_conf=6`,
    { ignore: ["output_index"] },
  );
  const payments = {
    "at the estimate": {},
    "at 1 sat/vbyte": { sat_per_vbyte: 1 },
    "at 900 sat/vbyte": { sat_per_vbyte: 900, amount: 2000 },
    "to itself": { addr: await newAddress(s, alice) },
    dust: { amount: 200 },
    "too much": { amount: 100_000_000 },
    "everything to itself": { addr: await newAddress(s, alice), amount: 0, send_all: true },
  };
  for (const [title, fields] of Object.entries(payments)) {
    await sendCoins(s, title, fields);
    await recordWallet(s, v, title);
    await s.mine(1);
    await skipEvents(s, v);
  }
}

/** The coins of a channel that the peer's acceptor takes its time to refuse, and then to accept. */
export async function leases(s: Story, v: OnChain): Promise<void> {
  await connect(s, alice, carol);
  const acceptor = await s.websocket(carol, "/v1/channels/acceptor");
  acceptor.send({});
  await s.pause(1);
  for (const [round, title] of ["refused", "accepted"].entries()) {
    const order = { node_pubkey: b64(s.key.carol), local_funding_amount: 300_000, private: true };
    const opening = s.open(alice, "POST", "/v1/channels", order);
    await s.poll(() => acceptor.lines.length > round, 10);
    await s.get(`to be ${title}: balance`, alice, "/v1/balance/blockchain");
    await recordCoins(s, `to be ${title}`);
    await sendCoins(s, `before it is ${title}`);
    const pending_chan_id = text(acceptor.lines, "-1.result.pending_chan_id");
    acceptor.send({ pending_chan_id, accept: title === "accepted" });
    await s.take(title, opening, { ignore: ["output_index"] });
    await recordWallet(s, v, title);
    await recordCoins(s, title);
  }
  acceptor.close();
  await s.mine(1);
  await recordCoins(s, "confirmed");
  await s.mine(5);
  await skipEvents(s, v);
}

/** A transaction that the node publishes, but that has nothing to do with its wallet. */
export async function publishing(s: Story, v: OnChain): Promise<void> {
  const coin = await createOpenCoin(v.miner);
  await s.mine(1);
  await s.post("publish", alice, "/v2/wallet/tx", {
    tx_hex: b64(spendOpenCoins([coin], [99_990_000])),
  });
  await recordWallet(s, v, "published");
  await s.mine(1);
  await recordWallet(s, v, "confirmed");
}

/** Each way to spend the change at the end of a chain of 25 unconfirmed payments. */
export async function longChain(s: Story, v: OnChain): Promise<void> {
  await connect(s, alice, bob);
  const unconfirmed = { spend_unconfirmed: true, sat_per_vbyte: 2 };
  const payment = { addr: foreignAddress, amount: 20_000, ...unconfirmed };
  for (let count = 0; count < 24; count++) await s.ask(alice, "POST", "/v1/transactions", payment);
  await sendCoins(s, "the 25th", payment);
  await skipEvents(s, v);
  await sendCoins(s, "the 26th", payment);
  await sendCoins(s, "everything", { ...payment, amount: 0, send_all: true });
  const outputs = { [foreignAddress]: 20_000 };
  await s.post("send many", alice, "/v1/transactions/many", {
    AddrToAmount: outputs,
    ...unconfirmed,
  });
  await s.post("send outputs", alice, "/v2/wallet/send", {
    outputs: [{ value: 20_000, pk_script: b64(openScript) }],
    sat_per_kw: 500,
    spend_unconfirmed: true,
  });
  await s.get("after the refusals: balance", alice, "/v1/balance/blockchain");
  await skipEvents(s, v);
  const funded = await s.ask(alice, "POST", "/v2/wallet/psbt/fund", {
    raw: { outputs },
    ...unconfirmed,
  });
  const final = await s.ask(alice, "POST", "/v2/wallet/psbt/finalize", {
    funded_psbt: at(funded, "funded_psbt"),
  });
  await s.post("publish", alice, "/v2/wallet/tx", { tx_hex: at(final, "raw_final_tx") });
  for (const lease of list(funded, "locked_utxos"))
    await s.ask(alice, "POST", "/v2/wallet/utxos/release", {
      id: at(lease, "id"),
      outpoint: at(lease, "outpoint"),
    });
  const toCarol = { node_pubkey: b64(s.key.carol), local_funding_amount: 300_000 };
  await s.post("open a batch", alice, "/v1/channels/batch", {
    channels: [toCarol],
    ...unconfirmed,
  });
  const order = { ...toCarol, node_pubkey: b64(s.key.bob), ...unconfirmed };
  const { txid } = s.point(
    "ab",
    await s.post("open", alice, "/v1/channels", order, { ignore: ["output_index"] }),
  );
  const recordFunding = async (title: string) => {
    await s.pause(2);
    const view = (reply: unknown) => list(reply, "pending_open_channels").length;
    await s.get(`${title}: pending channels`, alice, "/v1/channels/pending", { view });
    await recordCoins(s, title);
    const mempool = (await v.miner.ask("getrawmempool")) as readonly string[];
    v.miner.note(`${title}: mempool`, { size: mempool.length, hasFunding: mempool.includes(txid) });
  };
  await recordFunding("opened");
  await s.mine(1);
  await recordFunding("after a block");
  await s.stop(alice);
  await s.start(alice);
  await recordFunding("after a restart");
  await s.mine(6);
  v.events = await s.subscribe(alice, "/v1/transactions/subscribe");
}

/** A deposit that its sender replaces with one that pays a higher fee. */
export async function replacedDeposit(s: Story, v: OnChain): Promise<void> {
  await deposit(s, v, bob, 0.1);
  const coin = await createOpenCoin(v.miner);
  await s.mine(1);
  const script = text(
    await v.miner.ask("validateaddress", await newAddress(s, bob)),
    "scriptPubKey",
  );
  for (const [title, rest] of [
    ["sent", 69_999_000],
    ["replaced", 69_990_000],
  ] as const) {
    await v.miner.ask("sendrawtransaction", spendOpenCoins([coin], [[30_000_000, script], rest]));
    await s.pause(2);
    await s.get(`${title}: balance`, bob, "/v1/balance/blockchain");
  }
  await s.mine(1);
  await s.get("confirmed: balance", bob, "/v1/balance/blockchain");
}
