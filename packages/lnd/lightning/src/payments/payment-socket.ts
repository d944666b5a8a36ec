import { connect, type Socket } from "node:net";
import type { Clock } from "@leaderlab/clock";
import { LineSplitter } from "@leaderlab/files/streams";
import type { CustomRecords } from "@leaderlab/ledger";
import type { AmpShare } from "../htlc/amp.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import type { ReceivePayment, Reply } from "../htlc/lightning-network.ts";

/** How much a peer may send on one connection. */
const maxBytes = 256 * 1024;
/** How long a payer may take to send its payment after connecting. */
const requestTimeoutMs = 10_000;
const lostReply: Reply = { outcome: "lost" };

/** Connects to a unix socket. Resolves with undefined if nothing is listening. */
export function dial(path: string): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once("connect", () => resolve(socket));
    // This also handles later errors, which are followed by `close`.
    socket.on("error", () => resolve(undefined));
  });
}

/** Determines when a payer stops waiting for its payee. */
export interface SendPaymentOptions {
  readonly signal: AbortSignal;
  /** Resolves when another node has replaced the payee. Rejects when `stopPolling` aborts. */
  readonly waitUntilReplaced: (stopPolling: AbortSignal) => Promise<void>;
}

/**
 * Sends a payment to the node at a socket and waits for its reply. Each connection carries one
 * payment, as one line of JSON in each direction.
 */
export async function sendPayment(
  path: string,
  payment: IncomingPayment,
  { signal, waitUntilReplaced }: SendPaymentOptions,
): Promise<Reply> {
  const socket = await dial(path);
  if (socket === undefined) return lostReply;
  const stopPolling = new AbortController();
  const disconnect = () => socket.destroy();
  if (signal.aborted) disconnect();
  signal.addEventListener("abort", disconnect, { once: true });
  waitUntilReplaced(stopPolling.signal).then(disconnect, () => {});
  try {
    socket.write(`${JSON.stringify({ ...payment, amountMsat: String(payment.amountMsat) })}\n`);
    return parseReply(await readLine(socket));
  } finally {
    stopPolling.abort();
    signal.removeEventListener("abort", disconnect);
    disconnect();
  }
}

/**
 * Handles the payment on an incoming connection. Drops the connection if the request is malformed.
 */
export async function handlePayment(
  socket: Socket,
  receive: ReceivePayment,
  clock: Pick<Clock, "setTimer">,
): Promise<void> {
  const closed = new AbortController();
  socket.on("error", () => {});
  socket.once("close", () => closed.abort(new Error("the payer hung up")));
  const timer = clock.setTimer(requestTimeoutMs, () => socket.destroy());
  const payment = parsePayment(await readLine(socket));
  timer.cancel();
  if (payment !== undefined) {
    const reply = await receive(payment, closed.signal).catch(() => lostReply);
    if (!socket.destroyed) socket.end(`${JSON.stringify(reply)}\n`);
  } else socket.destroy();
}

/**
 * Reads the first line. Resolves with undefined if the connection closes first. Drops the
 * connection once the peer has sent more than `maxBytes` in total.
 */
function readLine(socket: Socket): Promise<string | undefined> {
  return new Promise((resolve) => {
    const lines = new LineSplitter(resolve, maxBytes);
    socket.on("data", (chunk: Buffer) => {
      if (socket.bytesRead > maxBytes) socket.destroy();
      else lines.push(chunk);
    });
    socket.once("close", () => resolve(undefined));
  });
}

function parseReply(line: string | undefined): Reply {
  const { outcome, preimage, detail } = parseObject(line);
  if (outcome === "refused")
    return detail === "MPP_INVOICE_TIMEOUT" ? { outcome, detail } : { outcome };
  if (outcome === "settled" && isHash(preimage)) return { outcome, preimage };
  return lostReply;
}

/**
 * Parses a payment. Returns undefined if a required field is invalid, and drops invalid optional
 * fields. Ranges are checked, because a stored value that does not fit its RPC field would break
 * ListInvoices.
 */
function parsePayment(line: string | undefined): IncomingPayment | undefined {
  const { hash, paymentAddr, amountMsat, htlc, totalMsat, amp, records, wireRecords } =
    parseObject(line);
  const { chanId, htlcIndex = 0, acceptHeight = 0, expiryHeight = 0 } = asObject(htlc);
  // A payment address may be missing. The payee then rejects the payment.
  const hasValidAddress = paymentAddr === "" || isHash(paymentAddr);
  const hasValidHtlc =
    isDecimal(chanId, 64) &&
    isInteger(htlcIndex, 53) &&
    isInteger(acceptHeight, 31) &&
    isInteger(expiryHeight, 31);
  const isValid = isHash(hash) && hasValidAddress && isDecimal(amountMsat, 63) && hasValidHtlc;
  if (!isValid) return undefined;
  return {
    hash,
    paymentAddr,
    amountMsat: BigInt(amountMsat),
    htlc: { chanId, htlcIndex, acceptHeight, expiryHeight },
    ...(isDecimal(totalMsat, 63) && { totalMsat }),
    ...(isShare(amp) && { amp }),
    ...(isRecords(records) && { records }),
    ...(isRecords(wireRecords) && { wireRecords }),
  };
}

type JsonObject = Readonly<Record<string, unknown>>;

function parseObject(line: string | undefined): JsonObject {
  try {
    return asObject(JSON.parse(line ?? "null"));
  } catch {
    return {};
  }
}

function asObject(value: unknown): JsonObject {
  return typeof value === "object" && value !== null ? (value as JsonObject) : {};
}

function isHash(value: unknown): value is string {
  return typeof value === "string" && /^[0-9a-f]{64}$/.test(value);
}

/** Returns whether a value is a decimal string for an unsigned integer of at most `bits` bits. */
function isDecimal(value: unknown, bits: number): value is string {
  return (
    typeof value === "string" && /^\d{1,20}$/.test(value) && BigInt(value) < 2n ** BigInt(bits)
  );
}

function isInteger(value: unknown, bits: number): value is number {
  return Number.isInteger(value) && Number(value) >= 0 && Number(value) < 2 ** bits;
}

function isShare(value: unknown): value is AmpShare {
  const { setId, share, childIndex } = asObject(value);
  return isHash(setId) && isHash(share) && isInteger(childIndex, 32);
}

function isRecords(value: unknown): value is CustomRecords {
  const isRecord = ([type, hex]: [string, unknown]) =>
    isDecimal(type, 64) &&
    typeof hex === "string" &&
    /^[0-9a-f]*$/.test(hex) &&
    hex.length % 2 === 0;
  const entries = Object.entries(asObject(value));
  return entries.length > 0 && entries.every(isRecord);
}
