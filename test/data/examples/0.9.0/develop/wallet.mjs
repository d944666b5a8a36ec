// A custodial wallet whose books survive every fault of a sweep. It never mistakes an error for an outcome.
// The failover guide explains its rule for refunds, under "When a refund is safe".
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { request } from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";

const { LND_REST_URL, LND_CERT_PATH, LND_MACAROON_HEX, WALLET_FILE } = process.env;
const connection = {
  ca: readFileSync(LND_CERT_PATH),
  headers: { "Grpc-Metadata-macaroon": LND_MACAROON_HEX },
};
const feeLimitMsat = 50_000;
const timeoutMs = 60_000; // This only ends a call on a dead connection. No outcome depends on it.
const maxCalls = 3;
const grpcCodes = { unknown: 2, notFound: 5, alreadyExists: 6 };

// Balances are in millisatoshis, by user. Deposits and withdrawals are stored by their payment hash.
const db = existsSync(WALLET_FILE)
  ? JSON.parse(readFileSync(WALLET_FILE, "utf8"))
  : { balances: {}, deposits: {}, withdrawals: {} };
const getBalance = (user) => db.balances[`user ${user}`] ?? 0;

function save() {
  writeFileSync(`${WALLET_FILE}.new`, JSON.stringify(db), { flush: true });
  renameSync(`${WALLET_FILE}.new`, WALLET_FILE);
}

/** Changes a balance, and stores that together with every other change to `db`. */
function book(user, msat) {
  db.balances[`user ${user}`] = getBalance(user) + msat;
  save();
}

/** Returns what a user can spend, and what is reserved for withdrawals that a person must check. */
function balance({ user }) {
  const reviewMsat = Object.values(db.withdrawals)
    .filter((entry) => entry.user === user && entry.isPending && entry.needsReview)
    .reduce((sum, { msat }) => sum + msat + feeLimitMsat, 0);
  return { sats: getBalance(user) / 1000, reviewSats: reviewMsat / 1000 };
}

async function deposit({ user, sats, expirySeconds }) {
  const { r_hash, payment_request } = await lnd("/v1/invoices", {
    value: sats,
    expiry: expirySeconds,
  });
  const hash = Buffer.from(r_hash, "base64").toString("hex");
  db.deposits[hash] = { user, invoice: payment_request, isPending: true };
  save();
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
  const isAmp = decoded.features[30] || decoded.features[31];
  if (msat === 0 || isAmp) throw new Error("This kind of invoice is not supported.");
  // lnd reports an amount of 2^63 msat or more as negative, so reserving it would credit the user.
  if (msat < 0) throw new Error("This invoice's amount is out of range.");
  const expiryMs = 1000 * (Number(decoded.timestamp) + Number(decoded.expiry));
  if (expiryMs < Date.now()) throw new Error("This invoice has expired.");
  if (db.withdrawals[hash]) throw new Error("This invoice is paid, or is being paid.");
  if (getBalance(user) < msat + feeLimitMsat) throw new Error("The balance is too low.");
  db.withdrawals[hash] = { user, invoice, msat, isPending: true, calls: 0 };
  book(user, -msat - feeLimitMsat);
  const status = await finishWithdrawal(hash);
  if (status === "FAILED") throw new Error("The payment failed, and was refunded.");
  if (status === "IN_DOUBT") throw new Error("The funds stay reserved until we have checked this.");
  return {};
}

/** Books a withdrawal's outcome, and returns it: SUCCEEDED, FAILED or IN_DOUBT. */
async function finishWithdrawal(hash, isResumed = false) {
  const { user, invoice, msat } = db.withdrawals[hash];
  const payee = db.deposits[hash]?.user;
  const { status, fee_msat } = await (payee ? cancelOwn(invoice, hash) : pay(hash, isResumed));
  if (status === "SUCCEEDED") {
    db.withdrawals[hash].isPending = false;
    if (payee) db.balances[`user ${payee}`] = getBalance(payee) + msat;
    book(user, feeLimitMsat - Number(fee_msat));
  } else if (status === "FAILED") {
    delete db.withdrawals[hash];
    book(user, msat + feeLimitMsat);
  } else {
    db.withdrawals[hash].needsReview = true;
    save();
  }
  return status;
}

/** Pays through lnd. It returns FAILED only if no call can still start the payment. */
async function pay(hash, isResumed) {
  const withdrawal = db.withdrawals[hash];
  withdrawal.calls ??= 2; // An older file has no count, so assume that there were several calls.
  let payment = await track(hash);
  // lnd reports an earlier failure of this hash until a new call has replaced it.
  if (!isResumed && payment.status === "FAILED") withdrawal.staleTime = payment.creation_time_ns;
  const hasStarted = () =>
    payment.status !== "NOT_FOUND" && payment.creation_time_ns !== withdrawal.staleTime;

  let isAnswered = false;
  while (!hasStarted() && !isAnswered && !withdrawal.needsReview && withdrawal.calls < maxCalls) {
    withdrawal.calls++;
    save();
    try {
      payment = await send(withdrawal.invoice);
      isAnswered = true;
    } catch ({ grpcCode }) {
      // lnd's own errors have these codes. After any other, the call may still be running.
      isAnswered = grpcCode === grpcCodes.unknown || grpcCode === grpcCodes.alreadyExists;
      // This call has started nothing, because an earlier one had arrived after all.
      if (grpcCode === grpcCodes.alreadyExists && withdrawal.calls > 1) withdrawal.calls--;
      payment = await track(hash);
    }
  }
  if (withdrawal.calls === 0) return { status: "FAILED" }; // Any payment that lnd has is not ours.
  if (payment.status === "SUCCEEDED") return payment;
  // A second call was made because the first had not started the payment. The first still can.
  return { status: withdrawal.calls === 1 ? "FAILED" : "IN_DOUBT" };
}

/** Never add `cancelable`: if such a call breaks, lnd can store the payment and never send it. */
function send(payment_request) {
  const limits = { fee_limit_msat: feeLimitMsat, timeout_seconds: 30 };
  return lnd("/v2/router/send", { payment_request, ...limits, no_inflight_updates: true });
}

/** Waits until lnd's payment of this hash is final, or until lnd says that it has none. */
function track(hash) {
  const id = `${Buffer.from(hash, "hex").toString("base64url")}=`;
  return retry(() =>
    lnd(`/v2/router/track/${id}?no_inflight_updates=true`).catch((error) => {
      if (error.grpcCode !== grpcCodes.notFound) throw error;
      return { status: "NOT_FOUND" };
    }),
  );
}

/** One of our own invoices is paid in the books, once nobody else can pay it through lnd. */
async function cancelOwn(invoice, hash) {
  // Another node's invoice can have the same hash as ours. Earlier versions didn't store ours, so ask lnd.
  const own = db.deposits[hash].invoice ?? (await retry(() => readInvoice(hash))).payment_request;
  if (own !== invoice.toLowerCase()) return { status: "FAILED" };
  const payment_hash = Buffer.from(hash, "hex").toString("base64");
  const cancel = () => lnd("/v2/invoices/cancel", { payment_hash }).catch(() => {});
  const { state } = await retry(() => cancel().then(() => readFinalInvoice(hash)));
  return { status: state === "CANCELED" ? "SUCCEEDED" : "FAILED", fee_msat: 0 };
}

// lnd can be set to delete canceled invoices, and never deletes any other. With db.use-native-sql,
// this needs lnd 0.19 or newer, because 0.18 also answers NOT_FOUND when its query fails.
function readInvoice(hash) {
  return lnd(`/v1/invoice/${hash}`).catch((error) => {
    if (error.grpcCode !== grpcCodes.notFound) throw error;
    return { state: "CANCELED" };
  });
}

async function readFinalInvoice(hash) {
  const invoice = await readInvoice(hash);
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
  if (response.statusCode === 200 && !reply.error) return reply.result ?? reply;
  const { code, message } = reply.error ?? reply;
  throw Object.assign(new Error(message), { grpcCode: code });
}

// Finish whatever the last process left pending.
for (const hash in db.deposits) if (db.deposits[hash].isPending) void finishDeposit(hash);
for (const hash in db.withdrawals)
  if (db.withdrawals[hash].isPending) void finishWithdrawal(hash, true);

const routes = new Map([
  ["/deposit", deposit],
  ["/withdraw", withdraw],
  ["/balance", balance],
]);
const server = createServer(async (incoming, response) => {
  try {
    response.end(JSON.stringify(await routes.get(incoming.url)(await json(incoming))));
  } catch (error) {
    response.writeHead(400).end(error.message);
  }
});
server.listen(0, "127.0.0.1", () => console.log(`http://127.0.0.1:${server.address().port}`));
