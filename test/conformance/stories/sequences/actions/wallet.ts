import { scriptAddress } from "../../bug-reports/shared.ts";
import {
  at,
  b64,
  type Fields,
  foreignAddress,
  list,
  mainnetAddress,
  type NodeName,
  reverseHex,
  text,
} from "../../values.ts";
import type { Sequence } from "../sequence.ts";
import { mine } from "../waits.ts";

/** A P2SH address that belongs to no wallet. */
export const scriptHashAddress = "2ND8PB9RrfCaAcjfjP1Y6nAgFd9zWHYX4DN";
const foreignAddresses = [foreignAddress, scriptAddress, scriptHashAddress];

export function chooseAddress({ dice, addresses }: Sequence): string {
  if (dice.chance(0.07)) return mainnetAddress;
  return dice.pick(addresses.length > 0 && dice.chance(0.6) ? addresses : foreignAddresses);
}

/** Picks dust, an ordinary amount, or nearly the node's whole balance. */
async function chooseValue({ dice, story }: Sequence, node: NodeName): Promise<number> {
  const balance = Number(
    at(await story.ask(node, "GET", "/v1/balance/blockchain"), "confirmed_balance"),
  );
  return dice.weighted([
    [1, dice.pick([546, 1000])],
    [5, dice.between(1000, 150_000)],
    [1, Math.max(1000, balance - dice.pick([0, 500, 8000, 25_000]))],
  ]);
}

/** A real network's estimate for three blocks differs from leaderlab's, so it is never asked for. */
const confTargets = [2, 6, 144];

const chooseInputs = ({ dice }: Sequence) =>
  dice.some(0.15, { spend_unconfirmed: [true], min_confs: [1, 3, 6] });

/** Names a published transaction, and waits until the other wallets have seen it. */
async function remember(q: Sequence, node: NodeName, txid: string) {
  q.transactions.push({ node, txid: q.story.name(`tx:${q.newName()}`, txid) });
  await q.story.pause(1);
}

export async function newAddress(q: Sequence) {
  const types = ["WITNESS_PUBKEY_HASH", "NESTED_PUBKEY_HASH", "TAPROOT_PUBKEY"];
  const query = q.dice.some(0.8, { type: types.flatMap((type) => [type, `UNUSED_${type}`]) });
  const reply = await q.get("NewAddress", q.node(), "/v1/newaddress", query);
  if (reply) q.addresses.push(q.story.nameText(`address:${q.newName()}`, text(reply, "address")));
}

export async function sendCoins(q: Sequence) {
  const { dice } = q;
  const [node, addr] = [q.node(), chooseAddress(q)];
  const amount = await chooseValue(q, node);
  const fields = {
    ...dice.pick([
      { sat_per_vbyte: dice.pick([1, 2, 10, 60]) },
      { target_conf: dice.pick(confTargets) },
    ]),
    ...chooseInputs(q),
    ...dice.some(0.3, { label: ["payout"] }),
  };
  const sent = await (dice.chance(0.2)
    ? q.post("SendMany", node, "/v1/transactions/many", {
        ...fields,
        AddrToAmount: { [scriptAddress]: 7000, [addr]: amount },
      })
    : q.post("SendCoins", node, "/v1/transactions", {
        ...fields,
        addr,
        ...(dice.chance(0.07) ? { send_all: true } : { amount }),
      }));
  if (sent) await remember(q, node, text(sent, "txid"));
}

export async function sendOutputs(q: Sequence) {
  const node = q.node();
  const payment = { value: await chooseValue(q, node), pk_script: b64(`0014${"07".repeat(20)}`) };
  const note = { value: 0, pk_script: b64("6a026869") };
  await q.post("SendOutputs", node, "/v2/wallet/send", {
    sat_per_kw: q.dice.pick([253, 1000]),
    outputs: q.dice.pick([[payment], [payment], [payment, note]]),
    ...chooseInputs(q),
  });
  await q.story.pause(1);
}

export async function estimateFee(q: Sequence) {
  const node = q.node();
  await q.get("EstimateFee", node, "/v1/transactions/fee", {
    [`AddrToAmount[${chooseAddress(q)}]`]: await chooseValue(q, node),
    ...q.dice.some(0.85, { target_conf: [1, ...confTargets] }),
    ...chooseInputs(q),
  });
}

export async function lease(q: Sequence) {
  const { dice, story } = q;
  if (q.coins.length === 0 || dice.chance(0.5)) {
    const node = q.node();
    const unspent = await story.ask(node, "POST", "/v2/wallet/utxos", { max_confs: 9999 });
    const sat = (coin: unknown) => Number(at(coin, "amount_sat"));
    const coin = dice.pick(list(unspent, "utxos").toSorted((a, b) => sat(a) - sat(b)));
    const { txid_str, output_index } = at(coin, "outpoint", {}) as Fields;
    q.coins.push({ node, outpoint: { txid_str, output_index } });
  }
  const { node, outpoint } = dice.pick(q.coins.slice(-3));
  const body = { id: b64(dice.pick(["01", "01", "02"]).repeat(32)), outpoint };
  await (dice.chance(0.55)
    ? q.post("LeaseOutput", node, "/v2/wallet/utxos/lease", { ...body, expiration_seconds: 3600 })
    : q.post("ReleaseOutput", node, "/v2/wallet/utxos/release", body));
}

export async function spendWithPsbt(q: Sequence) {
  const { dice } = q;
  const node = q.node();
  const funded = await q.post("FundPsbt", node, "/v2/wallet/psbt/fund", {
    raw: { outputs: { [chooseAddress(q)]: await chooseValue(q, node) } },
    lock_expiration_seconds: 3600,
    ...dice.pick([{ sat_per_vbyte: dice.pick([1, 7]) }, { target_conf: 6 }, { sat_per_kw: 600 }]),
    ...chooseInputs(q),
    ...dice.some(0.2, { change_type: ["CHANGE_ADDRESS_TYPE_P2TR"], max_fee_ratio: [0.01, 0.9] }),
  });
  if (funded === undefined || dice.chance(0.15)) return;
  const funded_psbt = text(funded, "funded_psbt");
  const final = await q.post("FinalizePsbt", node, "/v2/wallet/psbt/finalize", { funded_psbt });
  for (let count = final ? dice.pick([1, 1, 2]) : 0; count > 0; count--) {
    const body = { tx_hex: text(final, "raw_final_tx"), ...dice.some(0.4, { label: ["psbt"] }) };
    await q.post("PublishTransaction", node, "/v2/wallet/tx", body);
    await q.story.pause(1);
    await dice.pick([mineBlocks, viewWallet])(q, node);
  }
}

export function mineBlocks(q: Sequence) {
  return mine(q, q.dice.pick([1, 1, 2, 3]));
}

export function viewWallet(q: Sequence, node = q.node()) {
  const { dice, story } = q;
  const { node: sender, txid } = dice.recent(q.transactions) ?? { node, txid: "11".repeat(32) };
  const heights = { start_height: story.height - dice.pick([0, 2, 8]), end_height: -1 };
  const page = dice.some(0.25, { max_transactions: [1, 3], index_offset: [1, 50] });
  const confirmations = {
    ...dice.some(0.5, { min_confs: [0, 1, 6], max_confs: [3, 9999] }),
    ...dice.some(0.15, { unconfirmed_only: [true] }),
  };
  const account = dice.some(0.2, { min_confs: [1, 3], account: ["default"] });
  const label = { label: dice.pick(["rent", ""]), overwrite: dice.chance(0.5) };
  const labeling = { txid: b64(reverseHex(txid)), ...label };
  return dice.weighted([
    [2, () => q.get("WalletBalance", node, "/v1/balance/blockchain", account)],
    [2, () => q.get("GetTransactions", node, "/v1/transactions", { ...heights, ...page })],
    [1, () => q.post("ListUnspent", node, "/v2/wallet/utxos", confirmations)],
    [1, () => q.post("ListLeases", node, "/v2/wallet/utxos/leases")],
    [1, () => q.get("GetTransaction", sender, "/v2/wallet/tx", { txid })],
    [1, () => q.post("LabelTransaction", sender, "/v2/wallet/tx/label", labeling)],
  ])();
}
