import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  foreignAddress,
  list,
  reverseHex,
  text,
  unb64,
  url64,
} from "../values.ts";
import { anyPosition } from "./shared.ts";

/** Carol credits a deposit from alice after three confirmations. */
export async function deposits(s: Story): Promise<void> {
  await s.fund(alice, 5_000_000, "TAPROOT_PUBKEY");
  await s.fund(bob, 3_000_000);
  await s.fund(bob, 700_000, "TAPROOT_PUBKEY");
  const issued = await s.post("address", carol, "/v2/wallet/address/next", {
    type: "TAPROOT_PUBKEY",
  });
  const addr = s.nameText("deposit", text(issued, "addr"));
  const stream = await s.subscribe(carol, "/v1/transactions/subscribe");
  const query = { [`AddrToAmount[${addr}]`]: 900_000, target_conf: 3 };
  await s.get("quote", alice, "/v1/transactions/fee", { query });
  const sent = await s.post("send", alice, "/v1/transactions", {
    addr,
    amount: 900_000,
    target_conf: 6,
  });
  const txid = s.name("tx:deposit", text(sent, "txid"));
  await s.take("seen", stream, { count: 1, ...anyPosition });
  const coins = await s.get(
    "unconfirmed coin",
    carol,
    "/v1/utxos?min_confs=0&max_confs=0",
    anyPosition,
  );
  const watch = s.open(carol, "POST", "/v2/chainnotifier/register/confirmations", {
    txid: b64(reverseHex(txid)),
    script: b64(text(coins, "utxos.0.pk_script")),
    num_confs: 3,
    height_hint: s.height,
  });
  const blocks = s.open(carol, "POST", "/v2/chainnotifier/register/blocks", {});
  await s.take("current block", blocks, { count: 1 });
  await s.mine(1);
  await s.take("confirmed", stream, { count: 1, close: true, ...anyPosition });
  await s.take("too few confirmations", watch, { seconds: 1 });
  await s.get("no coins with three confirmations", carol, "/v1/utxos?min_confs=3&max_confs=999999");
  await s.mine(2);
  await s.take("three confirmations", watch, { count: 1, close: true });
  await s.take("new blocks", blocks, { count: 3, close: true });
  await s.get(
    "since the last scan",
    carol,
    `/v1/transactions?start_height=${s.height - 2}&end_height=-1`,
    anyPosition,
  );
  await s.get("nothing new", carol, `/v1/transactions?start_height=${s.height}`);
  await s.get("balance", carol, "/v1/balance/blockchain");
  await s.get("balance of the sender", alice, "/v1/balance/blockchain");
  const block = await s.get("block hash", carol, `/v2/chainkit/blockhash?block_height=${s.height}`);
  await s.get("block header", carol, "/v2/chainkit/blockheader", {
    query: { block_hash: url64(unb64(text(block, "block_hash"))) },
  });
}

/** Bob pays out, watches a coin and consolidates his wallet. */
export async function withdrawals(s: Story): Promise<void> {
  const coins = await s.post(
    "coins",
    bob,
    "/v2/wallet/utxos",
    { min_confs: 1, max_confs: 1000 },
    anyPosition,
  );
  const coin = list(coins, "utxos").find((item) => at(item, "amount_sat") === "3000000");
  const spend = s.open(bob, "POST", "/v2/chainnotifier/register/spends", {
    outpoint: { hash: at(coin, "outpoint.txid_bytes"), index: at(coin, "outpoint.output_index") },
    script: b64(text(coin, "pk_script")),
    height_hint: 200,
  });
  const legacy = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
  const send = async (title: string, body: object) => {
    const sent = await s.post(title, bob, "/v1/transactions", body);
    const txid = s.name(`tx:${title}`, text(sent, "txid"));
    await s.pause(0.5);
    await s.get(`${title}: transaction`, bob, `/v2/wallet/tx?txid=${txid}`, anyPosition);
  };
  await send("to a legacy address", {
    addr: legacy,
    amount: 123_456,
    sat_per_vbyte: 12,
    label: "withdrawal 1",
  });
  await send("with the next coin", { addr: foreignAddress, amount: 50_000, sat_per_vbyte: 7 });
  await send("from unconfirmed change", {
    addr: foreignAddress.toUpperCase(),
    amount: 60_000,
    sat_per_vbyte: 3,
    spend_unconfirmed: true,
  });
  await s.get("balance before a block", bob, "/v1/balance/blockchain");
  await s.mine(1);
  await s.take("coin is spent", spend, { count: 1, close: true, ignore: ["raw_spending_tx"] });
  const addr = text(await s.ask(bob, "GET", "/v1/newaddress?type=TAPROOT_PUBKEY"), "address");
  await send("consolidate", { addr, send_all: true, sat_per_vbyte: 2, label: "consolidation" });
  await s.mine(1);
  await s.get("one coin", bob, "/v1/utxos?min_confs=1&max_confs=100");
  await s.get("balance", bob, "/v1/balance/blockchain");
  await s.get(
    "reserve for two more channels",
    bob,
    "/v2/wallet/reserve?additional_public_channels=2",
  );
}
