import type { Exchange } from "../exchange.ts";
import type { Story } from "../story.ts";
import { alice, at, type Fields, foreignAddress, list, type NodeName, text } from "../values.ts";
import { BitcoindClient } from "./bitcoind-client.ts";

/** The state that is shared by the chapters about lnd on bitcoind. */
export interface OnChain {
  /** bitcoind, with one wallet that has mature coins. */
  miner: BitcoindClient;
  /** alice's SubscribeTransactions. */
  events: Exchange;
}

/** Gives bitcoind's wallet one mature reward, and subscribes to alice's transactions. */
export async function prepare(s: Story, v: OnChain): Promise<void> {
  v.miner = new BitcoindClient(s);
  await v.miner.ask("createwallet", "miner");
  await mineTo(s, v, String(await v.miner.ask("getnewaddress")));
  await s.mine(100);
  v.events = await s.subscribe(alice, "/v1/transactions/subscribe");
}

/** Mines one block whose reward goes to an address. */
export async function mineTo(s: Story, v: OnChain, address: string): Promise<void> {
  await v.miner.ask("generatetoaddress", 1, address);
  s.height += 1;
  await s.until(alice, "/v1/getinfo", (info) => at(info, "block_height") === s.height);
}

export async function newAddress(
  s: Story,
  node: NodeName,
  type = "WITNESS_PUBKEY_HASH",
): Promise<string> {
  return text(await s.ask(node, "GET", `/v1/newaddress?type=${type}`), "address");
}

/** Funds a node from bitcoind's wallet, and confirms the payment. */
export async function deposit(
  s: Story,
  v: OnChain,
  node: NodeName,
  bitcoins: number,
): Promise<void> {
  await v.miner.ask("sendtoaddress", await newAddress(s, node), bitcoins);
  await s.mine(1);
}

/** Records a SendCoins of alice, by default of 50,000 satoshis to nobody's address. */
export function sendCoins(s: Story, title: string, fields: Fields = {}): Promise<unknown> {
  return s.post(`send ${title}`, alice, "/v1/transactions", {
    addr: foreignAddress,
    amount: 50_000,
    ...fields,
  });
}

/** Records alice's balance, her new transaction events, and the fees in the mempool. */
export async function recordWallet(s: Story, v: OnChain, title: string): Promise<void> {
  await s.pause(1.5);
  await s.get(`${title}: balance`, alice, "/v1/balance/blockchain");
  // lnd looks up an event's label after it has happened, and may or may not find it.
  const ignore = ["label", "output_index", "pk_script", "outpoint"];
  await s.take(`${title}: events`, v.events, { count: 0, ignore });
  const entries = Object.values((await v.miner.ask("getrawmempool", true)) as Fields);
  v.miner.note(
    `${title}: fees`,
    entries.map((entry) => Math.round(Number(at(entry, "fees.base")) * 1e8)).sort((a, b) => a - b),
  );
}

/** Leaves alice's transaction events so far out of the recording. */
export async function skipEvents(s: Story, { events }: OnChain): Promise<void> {
  await s.pause(1.5);
  events.taken = events.lines.length;
}

/** Records the amounts of alice's unspent and leased coins. */
export async function recordCoins(s: Story, title: string): Promise<void> {
  const amounts = (key: string, field: string) => (reply: unknown) =>
    list(reply, key)
      .map((coin) => Number(at(coin, field)))
      .sort((a, b) => a - b);
  await s.get(`${title}: coins`, alice, "/v1/utxos?min_confs=0&max_confs=9999", {
    view: amounts("utxos", "amount_sat"),
  });
  await s.post(
    `${title}: leases`,
    alice,
    "/v2/wallet/utxos/leases",
    {},
    { view: amounts("locked_utxos", "value") },
  );
}
