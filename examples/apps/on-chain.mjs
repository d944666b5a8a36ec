// A custodial wallet for on-chain deposits and withdrawals. docs/guides/safe-payments.md has its rules.
import { randomUUID } from "node:crypto";
import { lnd, openDatabase, retry, serve } from "./service.mjs";

const confirmations = 3;
/** The largest transaction with one input and two outputs. */
const maxVbytes = 200;

// `credited` has an entry for each output that has been booked. `withdrawals` has the pending ones.
const empty = { balances: {}, addresses: {}, credited: {}, withdrawals: {}, height: 1 };
const { db, save } = openDatabase(empty);

const balance = ({ user }) => db.balances[`user ${user}`] ?? 0;

function book(user, sats) {
  db.balances[`user ${user}`] = balance({ user }) + sats;
}

async function createAddress({ user }) {
  const { address } = await lnd("/v1/newaddress");
  db.addresses[address] = user;
  save();
  return address;
}

async function withdraw({ user, address, sats }) {
  if (!Number.isSafeInteger(sats) || sats <= 0) throw new Error("This amount is out of range.");
  // lnd refuses a bad address or dust here, before anything is reserved.
  const query = new URLSearchParams({ [`AddrToAmount[${address}]`]: sats, target_conf: 6 });
  const feeRate = Number((await lnd(`/v1/transactions/fee?${query}`)).sat_per_vbyte) + 1;
  const { utxos } = await lnd("/v2/wallet/utxos", { min_confs: confirmations, max_confs: 1e9 });

  // Nothing is awaited from here on, so no other request can take the same funds or the same coin.
  const reserve = sats + maxVbytes * feeRate;
  if (balance({ user }) < reserve) throw new Error("The balance is too low.");
  const taken = Object.values(db.withdrawals).map(({ coin }) => coin);
  const coin = utxos
    .filter(({ amount_sat }) => Number(amount_sat) >= reserve + 1000)
    .map(({ outpoint }) => `${outpoint.txid_str}:${outpoint.output_index}`)
    .find((each) => !taken.includes(each));
  if (!coin) throw new Error("No coin is free. Try again later.");
  db.withdrawals[randomUUID()] = { user, address, sats, feeRate, reserve, coin };
  book(user, -reserve);
  save();
}

/** Every attempt spends the same coin at the same fee rate, so at most one of them can confirm. */
function send(id, { address, sats, feeRate, coin }) {
  const [txid_str, output_index] = coin.split(":");
  const terms = { sat_per_vbyte: feeRate, outpoints: [{ txid_str, output_index }], label: id };
  return lnd("/v1/transactions", { addr: address, amount: sats, ...terms });
}

/** Books what has enough confirmations, and sends the withdrawals that lnd does not have yet. */
async function sync() {
  const { transactions } = await lnd(`/v1/transactions?start_height=${db.height}&end_height=-1`);
  const before = JSON.stringify(db);
  for (const transaction of transactions) {
    if (transaction.num_confirmations < confirmations) continue;
    creditOutputs(transaction);
    finishWithdrawals(transaction);
    db.height = Math.max(db.height, transaction.block_height);
  }
  if (JSON.stringify(db) !== before) save();
  for (const [id, withdrawal] of Object.entries(db.withdrawals)) {
    if (!transactions.some((each) => spends(each, withdrawal)))
      await send(id, withdrawal).catch((error) => noteFailure(id, error));
  }
}

/** An error does not prove that nothing was sent, so the funds stay reserved, and a person is told. */
function noteFailure(id, error) {
  const withdrawal = db.withdrawals[id];
  withdrawal.failures = (withdrawal.failures ?? 0) + 1;
  if (withdrawal.failures === 100)
    console.error(`Withdrawal ${id} keeps failing: ${error.message}`);
}

function creditOutputs({ tx_hash, output_details }) {
  for (const { address, amount, output_index } of output_details) {
    const [user, outpoint] = [db.addresses[address], `${tx_hash}:${output_index}`];
    if (user === undefined || db.credited[outpoint]) continue;
    db.credited[outpoint] = true;
    book(user, Number(amount));
  }
}

/** Once its coin is spent, a withdrawal has either been made or can never be made. */
function finishWithdrawals(transaction) {
  for (const [id, withdrawal] of Object.entries(db.withdrawals)) {
    if (!spends(transaction, withdrawal)) continue;
    const { user, sats, reserve } = withdrawal;
    // Never compare addresses, because lnd can print the user's in another form.
    const isPaid = transaction.label === id;
    const hasAmount = transaction.output_details.some(({ amount }) => Number(amount) === sats);
    // This may be ours or another program's. It stays reserved, and `noteFailure` tells a person.
    if (!isPaid && hasAmount) continue;
    book(user, isPaid ? reserve - sats - Number(transaction.total_fees) : reserve);
    delete db.withdrawals[id];
  }
}

const spends = ({ previous_outpoints }, { coin }) =>
  previous_outpoints.some(({ outpoint }) => outpoint === coin);

// `sync` never has a result, so it runs for as long as the app does.
void retry(sync);
serve({ balance, createAddress, withdraw });
