// An escrow that holds a seller's payment until the seller releases it to the buyer, or cancels.
// docs/guides/safe-payments.md has its rules.
import { createHash, randomBytes } from "node:crypto";
import { find, lnd, openDatabase, retry, serve } from "./service.mjs";

/** What the seller pays on top. It covers the payout's routing fee. */
const feeSats = 50;
const maxCalls = 3;

// Trades are stored by the hash of their hold invoice.
const { db, save } = openDatabase({ trades: {} });
const toBase64 = (hex) => Buffer.from(hex, "hex").toString("base64");

function getTrade({ id, user }, ...roles) {
  const trade = db.trades[id];
  if (!roles.some((role) => trade?.[role] === user)) throw new Error("This is not your trade.");
  return trade;
}

async function open({ user, buyer, sats }) {
  if (!Number.isSafeInteger(sats) || sats <= 0) throw new Error("This amount is out of range.");
  const secret = randomBytes(32);
  const id = createHash("sha256").update(secret).digest("hex");
  const terms = { hash: toBase64(id), value: sats + feeSats };
  const { payment_request } = await lnd("/v2/invoices/hodl", terms);
  db.trades[id] = { seller: user, buyer, sats, preimage: secret.toString("base64") };
  save();
  void follow(id);
  return { id, invoice: payment_request };
}

function status(request) {
  const trade = getTrade(request, "seller", "buyer");
  if (trade.collectedSats !== undefined) return isCollected(trade) ? "released" : "canceled";
  if (trade.decision === "cancel") return "canceled";
  return trade.isHeld ? "funded" : "unfunded";
}

const isCollected = ({ collectedSats, sats }) => collectedSats >= sats + feeSats;

/** Stores the seller's decision, which is final. `follow` carries it out, even after a crash. */
function decide(request, decision) {
  const trade = getTrade(request, "seller");
  if ((trade.decision ?? decision) !== decision) throw new Error("This trade is already decided.");
  if (!trade.decision && decision === "release" && status(request) !== "funded")
    throw new Error("This trade is not funded.");
  trade.decision = decision;
  save();
}

/** Follows the hold invoice until it is final. lnd can cancel it at any time before that. */
async function follow(id) {
  const trade = db.trades[id];
  const { htlcs } = await retry(async () => {
    const invoice = await find(`/v1/invoice/${id}`, { state: "CANCELED", htlcs: [] });
    if (["SETTLED", "CANCELED"].includes(invoice.state)) return invoice;
    trade.isHeld = invoice.state !== "OPEN";
    if (trade.decision === "cancel")
      await lnd("/v2/invoices/cancel", { payment_hash: toBase64(id) });
    if (trade.decision === "release" && !invoice.preimage_released)
      await lnd("/v2/invoices/settle", { preimage: trade.preimage });
  });
  // A successful SettleInvoice has only released the preimage. This is what the node has got.
  const collected = htlcs.filter(({ state }) => state === "SETTLED");
  trade.collectedSats = collected.reduce((sum, { amt_msat }) => sum + amt_msat / 1000, 0);
  trade.needsReview = trade.collectedSats > 0 && !isCollected(trade);
  save();
  void payOut(trade);
}

/** Takes the buyer's invoice. A trade has one at a time, and gets another only if that has failed. */
async function claim(request) {
  const trade = getTrade(request, "buyer");
  const decoded = await lnd(`/v1/payreq/${encodeURIComponent(request.invoice)}`);
  const hash = decoded.payment_hash;
  if (Number(decoded.num_msat) !== 1000 * trade.sats) throw new Error("The amount is wrong.");
  // lnd pays an AMP invoice as often as it is sent.
  if (decoded.features[30] || decoded.features[31]) throw new Error("AMP is not supported.");
  const isNew = (await track(hash)).status === "NOT_FOUND";

  // Nothing is awaited from here on, so no other request can pass the same checks.
  if (!isNew || Object.values(db.trades).some(({ payout }) => payout?.hash === hash))
    throw new Error("This invoice has been used.");
  if (trade.payout) throw new Error("This trade already has an invoice.");
  trade.payout = { invoice: request.invoice, hash, calls: 0 };
  save();
  void payOut(trade);
}

async function payOut(trade) {
  const { payout } = trade;
  if (!payout || payout.isPaid || !isCollected(trade)) return;
  let { status } = await retry(() => track(payout.hash));
  while (status === "NOT_FOUND" && payout.calls < maxCalls) {
    payout.calls++;
    save();
    const limits = { fee_limit_sat: feeSats, timeout_seconds: 30, no_inflight_updates: true };
    await lnd("/v2/router/send", { payment_request: payout.invoice, ...limits }).catch(() => {});
    ({ status } = await retry(() => track(payout.hash)));
  }
  payout.isPaid = status === "SUCCEEDED";
  // After several calls, an interrupted one can still pay, so a new invoice could be paid as well.
  if (status === "FAILED" && payout.calls === 1) delete trade.payout;
  else trade.needsReview = !payout.isPaid;
  save();
}

/** Waits until lnd's payment of this hash is final, or until lnd says that it has none. */
function track(hash) {
  const id = `${Buffer.from(hash, "hex").toString("base64url")}=`;
  return find(`/v2/router/track/${id}?no_inflight_updates=true`, { status: "NOT_FOUND" });
}

/** Returns the satoshis of the buyer's trades that a person must check. */
const underReview = ({ user }) =>
  Object.values(db.trades)
    .filter(({ buyer, needsReview }) => buyer === user && needsReview)
    .reduce((sum, { collectedSats }) => sum + collectedSats, 0);

// Finish whatever the last process left pending.
for (const [id, trade] of Object.entries(db.trades))
  void (trade.collectedSats === undefined ? follow(id) : payOut(trade));

const release = (request) => decide(request, "release");
const cancel = (request) => decide(request, "cancel");
serve({ open, status, release, cancel, claim, underReview });
