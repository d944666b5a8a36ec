// A custodial wallet whose books survive every fault of a sweep. It never mistakes an error for an outcome.
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { request } from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";

const { LND_REST_URL, LND_CERT_PATH, LND_MACAROON_HEX, WALLET_FILE } = process.env;
const connection = {
  ca: readFileSync(LND_CERT_PATH),
  headers: { "Grpc-Metadata-macaroon": LND_MACAROON_HEX, "Grpc-Timeout": "2S" },
};
const feeLimitMsat = 50_000;
const timeoutMs = 2500; // A little longer than the deadline that lnd gets.

// Balances are in millisatoshis, by user. Deposits and withdrawals are stored by their payment hash.
const db = existsSync(WALLET_FILE)
  ? JSON.parse(readFileSync(WALLET_FILE, "utf8"))
  : { balances: {}, deposits: {}, withdrawals: {} };
const getBalance = (user) => db.balances[`user ${user}`] ?? 0;

/** Changes a balance, and stores that together with every other change to `db`. */
function book(user, msat) {
  db.balances[`user ${user}`] = getBalance(user) + msat;
  writeFileSync(`${WALLET_FILE}.new`, JSON.stringify(db), { flush: true });
  renameSync(`${WALLET_FILE}.new`, WALLET_FILE);
}

async function deposit({ user, sats }) {
  const { r_hash, payment_request } = await lnd("/v1/invoices", { value: sats });
  const hash = Buffer.from(r_hash, "base64").toString("hex");
  db.deposits[hash] = { user, isPending: true };
  book(user, 0);
  void finishDeposit(hash);
  return { invoice: payment_request };
}

async function finishDeposit(hash) {
  const { state, amt_paid_msat } = await retry(() => readFinalInvoice(hash));
  db.deposits[hash].isPending = false;
  book(db.deposits[hash].user, state === "SETTLED" ? Number(amt_paid_msat) : 0);
}

async function withdraw({ user, invoice }) {
  const decoded = await lnd(`/v1/payreq/${encodeURIComponent(invoice)}`);
  const [hash, msat] = [decoded.payment_hash, Number(decoded.num_msat)];
  // lnd pays an AMP invoice as often as it is sent, so `pay` could not send it again.
  if (msat === 0 || decoded.features[30]) throw new Error("This kind of invoice is not supported.");
  const expiryMs = 1000 * (Number(decoded.timestamp) + Number(decoded.expiry));
  if (expiryMs < Date.now() + 10_000) throw new Error("This invoice has expired, or is about to.");
  if (db.withdrawals[hash]) throw new Error("This invoice is paid, or is being paid.");
  if (getBalance(user) < msat + feeLimitMsat) throw new Error("The balance is too low.");
  db.withdrawals[hash] = { user, invoice, msat, isPending: true };
  book(user, -msat - feeLimitMsat);
  if (!(await finishWithdrawal(hash))) throw new Error("The payment failed, and was refunded.");
  return {};
}

/** Resolves with whether it was paid. One that lnd keeps refusing stays pending, for a person to check. */
async function finishWithdrawal(hash, isResumed = false) {
  const { user, invoice, msat } = db.withdrawals[hash];
  const payee = db.deposits[hash]?.user;
  const { status, fee_msat } = await (payee ? cancelOwn(hash) : pay(invoice, hash, isResumed));
  if (status === "FAILED") {
    delete db.withdrawals[hash];
    book(user, msat + feeLimitMsat);
    return false;
  }
  db.withdrawals[hash].isPending = false;
  if (payee) db.balances[`user ${payee}`] = getBalance(payee) + msat;
  book(user, feeLimitMsat - Number(fee_msat));
  return true;
}

/** Returns a payment's outcome. Repeating a call is safe, since lnd refuses an invoice that is paid or in flight. */
async function pay(invoice, hash, isResumed) {
  const id = `${Buffer.from(hash, "hex").toString("base64url")}=`;
  const track = () => lnd(`/v2/router/track/${id}?no_inflight_updates=true`);
  let mayHaveBrokenCall = isResumed;
  const outcome = await retry(() =>
    send(invoice).catch((error) => {
      mayHaveBrokenCall = true;
      if (!/already paid|in transition|invoice expired/.test(error.message)) throw error;
      return track();
    }),
  );
  if (outcome.status === "SUCCEEDED" || !mayHaveBrokenCall) return outcome;
  // A broken call can still start the payment until its deadline.
  await setTimeout(timeoutMs);
  return retry(track);
}

function send(payment_request) {
  const limits = { fee_limit_msat: feeLimitMsat, timeout_seconds: 60, cancelable: true };
  return lnd("/v2/router/send", { payment_request, ...limits, no_inflight_updates: true });
}

/** One of our own invoices is paid in the books, once nobody else can pay it through lnd. */
async function cancelOwn(hash) {
  const payment_hash = Buffer.from(hash, "hex").toString("base64");
  const cancel = () => lnd("/v2/invoices/cancel", { payment_hash }).catch(() => {});
  const { state } = await retry(() => cancel().then(() => readFinalInvoice(hash)));
  return { status: state === "CANCELED" ? "SUCCEEDED" : "FAILED", fee_msat: 0 };
}

async function readFinalInvoice(hash) {
  const invoice = await lnd(`/v1/invoice/${hash}`);
  if (!["SETTLED", "CANCELED"].includes(invoice.state)) throw new Error("It is still open.");
  return invoice;
}

/** Repeats `attempt` until it has a result. Giving up would leave the outcome unknown. */
async function retry(attempt) {
  for (;;) {
    const result = await attempt().catch(() => setTimeout(100));
    if (result) return result;
  }
}

/** Calls lnd's REST API, and throws its errors. A stream must have exactly one message. */
async function lnd(path, body) {
  const options = {
    ...connection,
    method: body ? "POST" : "GET",
    signal: AbortSignal.timeout(timeoutMs),
  };
  const call = request(LND_REST_URL + path, options).on("error", () => {});
  const [response] = await once(call.end(JSON.stringify(body)), "response");
  const reply = await json(response);
  if (response.statusCode !== 200 || reply.error) throw new Error((reply.error ?? reply).message);
  return reply.result ?? reply;
}

// Finish whatever the last process left pending.
for (const hash in db.deposits) if (db.deposits[hash].isPending) void finishDeposit(hash);
for (const hash in db.withdrawals)
  if (db.withdrawals[hash].isPending) void finishWithdrawal(hash, true);

const routes = new Map([
  ["/deposit", deposit],
  ["/withdraw", withdraw],
  ["/balance", ({ user }) => ({ sats: getBalance(user) / 1000 })],
]);
const server = createServer(async (incoming, response) => {
  try {
    response.end(JSON.stringify(await routes.get(incoming.url)(await json(incoming))));
  } catch (error) {
    response.writeHead(400).end(error.message);
  }
});
server.listen(0, "127.0.0.1", () => console.log(`http://127.0.0.1:${server.address().port}`));
