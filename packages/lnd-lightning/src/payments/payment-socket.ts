import { connect, type Socket } from "node:net";
import type { CustomRecords } from "@leaderlab/ledger";
import type { AmpShare } from "../htlc/amp.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import type { ReceivePayment, Reply } from "../htlc/lightning-network.ts";

/** The longest line that is accepted. */
const maxLineBytes = 256 * 1024;
const lost: Reply = { outcome: "lost" };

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
export interface PaymentTimeout {
  readonly signal: AbortSignal;
  /** Resolves when another node has replaced the payee. Rejects when `ended` aborts. */
  readonly hasMoved: (ended: AbortSignal) => Promise<void>;
}

/**
 * Sends a payment to the node at a socket and waits for its reply. Each connection carries one
 * payment, as one line of JSON in each direction.
 */
export async function sendPayment(
  path: string,
  payment: IncomingPayment,
  { signal, hasMoved }: PaymentTimeout,
): Promise<Reply> {
  const socket = await dial(path);
  if (socket === undefined) return lost;
  const ended = new AbortController();
  const disconnect = () => socket.destroy();
  if (signal.aborted) disconnect();
  signal.addEventListener("abort", disconnect, { once: true });
  hasMoved(ended.signal).then(disconnect, () => {});
  try {
    socket.write(`${JSON.stringify({ ...payment, amountMsat: String(payment.amountMsat) })}\n`);
    return parseReply(await readLine(socket));
  } finally {
    ended.abort();
    signal.removeEventListener("abort", disconnect);
    disconnect();
  }
}

/**
 * Handles the payment on an incoming connection. Drops the connection if the request is malformed.
 */
export async function answerPayment(socket: Socket, receive: ReceivePayment): Promise<void> {
  const closed = new AbortController();
  socket.on("error", () => {});
  socket.once("close", () => closed.abort(new Error("the payer hung up")));
  const payment = parsePayment(await readLine(socket));
  if (payment !== undefined) {
    const reply = await receive(payment, closed.signal).catch(() => lost);
    if (!socket.destroyed) socket.end(`${JSON.stringify(reply)}\n`);
  } else socket.destroy();
}

/**
 * Reads the first line. Resolves with undefined if it is too long, or if the connection closes
 * first.
 */
function readLine(socket: Socket): Promise<string | undefined> {
  return new Promise((resolve) => {
    let text = "";
    socket.setEncoding("utf8");
    socket.on("data", (part: string) => {
      text += part;
      const end = text.indexOf("\n");
      if (end >= 0) resolve(text.slice(0, end));
      else if (text.length > maxLineBytes) socket.destroy();
    });
    socket.once("close", () => resolve(undefined));
  });
}

function parseReply(line: string | undefined): Reply {
  const { outcome, preimage, detail } = parseObject(line);
  if (outcome === "refused")
    return detail === "MPP_INVOICE_TIMEOUT" ? { outcome, detail } : { outcome };
  if (outcome === "settled" && isHash(preimage)) return { outcome, preimage };
  return lost;
}

function parsePayment(line: string | undefined): IncomingPayment | undefined {
  const { hash, paymentAddr, amountMsat, htlc, totalMsat, amp, records, wireRecords } =
    parseObject(line);
  const { chanId, ...numbers } = asObject(htlc);
  // A payment address may be missing. The payee then rejects the payment.
  const hasAddress = paymentAddr === "" || isHash(paymentAddr);
  const isComplete = isHash(hash) && hasAddress && isDigits(amountMsat) && isDigits(chanId);
  if (!isComplete || !Object.values(numbers).every(Number.isSafeInteger)) return undefined;
  const { htlcIndex = 0, acceptHeight = 0, expiryHeight = 0 } = numbers as Record<string, number>;
  return {
    hash,
    paymentAddr,
    amountMsat: BigInt(amountMsat),
    htlc: { chanId, htlcIndex, acceptHeight, expiryHeight },
    ...(isDigits(totalMsat) && { totalMsat }),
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

function isDigits(value: unknown): value is string {
  return typeof value === "string" && /^\d{1,20}$/.test(value);
}

function isShare(value: unknown): value is AmpShare {
  const { setId, share, childIndex } = asObject(value);
  return isHash(setId) && isHash(share) && childIndex === Number(childIndex) >>> 0;
}

function isRecords(value: unknown): value is CustomRecords {
  const entries = Object.entries(asObject(value));
  return (
    entries.length > 0 && entries.every(([type, hex]) => isDigits(type) && typeof hex === "string")
  );
}
