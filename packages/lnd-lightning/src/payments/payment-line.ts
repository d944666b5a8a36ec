import { connect, type Socket } from "node:net";
import type { CustomRecords } from "@leaderlab/ledger";
import type { AmpShare } from "../htlc/amp.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import type { ReceivePayment, Reply } from "../htlc/lightning-network.ts";

/** A longer line is not one of ours. */
const maxLineBytes = 256 * 1024;
const lost: Reply = { outcome: "lost" };

/** A connection to the socket at a path; undefined when no process listens there. */
export function dial(path: string): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once("connect", () => resolve(socket));
    // Later errors end in `close`, too.
    socket.on("error", () => resolve(undefined));
  });
}

/** Aborts when a payer stops waiting for its payee. */
export interface PaymentTimeout {
  readonly signal: AbortSignal;
  /** Resolves when the payee is to be looked for again; rejects when `ended` aborts. */
  readonly hasMoved: (ended: AbortSignal) => Promise<void>;
}

/**
 * Sends a payment to the node at a socket and waits for its reply. One line of JSON each way, one payment per
 * connection.
 */
export async function sendPayment(
  path: string,
  payment: IncomingPayment,
  { signal, hasMoved }: PaymentTimeout,
): Promise<Reply> {
  const socket = await dial(path);
  if (socket === undefined) return lost;
  const ended = new AbortController();
  const cut = () => socket.destroy();
  if (signal.aborted) cut();
  signal.addEventListener("abort", cut, { once: true });
  hasMoved(ended.signal).then(cut, () => {});
  try {
    socket.write(`${JSON.stringify({ ...payment, amountMsat: String(payment.amountMsat) })}\n`);
    return parseReply(await readLine(socket));
  } finally {
    ended.abort();
    signal.removeEventListener("abort", cut);
    cut();
  }
}

/** Accepts the payment of a connection. A payer that disconnects, or sends something else, is ignored. */
export async function answerPayment(socket: Socket, receive: ReceivePayment): Promise<void> {
  const gone = new AbortController();
  socket.on("error", () => {});
  socket.once("close", () => gone.abort(new Error("the payer hung up")));
  const payment = parsePayment(await readLine(socket));
  if (payment !== undefined) {
    const reply = await receive(payment, gone.signal).catch(() => lost);
    if (!socket.destroyed) socket.end(`${JSON.stringify(reply)}\n`);
  } else socket.destroy();
}

/** The first line; undefined when the connection ends before its end, or when it is too long. */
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
  const { chanId, ...numbers } = parseShape(htlc);
  // A payment may have no payment address; its payee then refuses it.
  const hasAddress = paymentAddr === "" || isHash(paymentAddr);
  const isWhole = isHash(hash) && hasAddress && isDigits(amountMsat) && isDigits(chanId);
  if (!isWhole || !Object.values(numbers).every(Number.isSafeInteger)) return undefined;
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

type Shape = Readonly<Record<string, unknown>>;

function parseObject(line: string | undefined): Shape {
  try {
    return parseShape(JSON.parse(line ?? "null"));
  } catch {
    return {};
  }
}

function parseShape(value: unknown): Shape {
  return typeof value === "object" && value !== null ? (value as Shape) : {};
}

function isHash(value: unknown): value is string {
  return typeof value === "string" && /^[0-9a-f]{64}$/.test(value);
}

function isDigits(value: unknown): value is string {
  return typeof value === "string" && /^\d{1,20}$/.test(value);
}

function isShare(value: unknown): value is AmpShare {
  const { setId, share, childIndex } = parseShape(value);
  return isHash(setId) && isHash(share) && childIndex === Number(childIndex) >>> 0;
}

function isRecords(value: unknown): value is CustomRecords {
  const entries = Object.entries(parseShape(value));
  return (
    entries.length > 0 && entries.every(([type, hex]) => isDigits(type) && typeof hex === "string")
  );
}
