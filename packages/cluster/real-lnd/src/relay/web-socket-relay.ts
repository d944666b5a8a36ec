import { hash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { parseQueryString, RpcError } from "@leaderlab/rpc";
import pLimit from "p-limit";
import { checkSize, FrameSplitter } from "./frame-splitter.ts";
import { findRestRoute, type RestRoute } from "./known-methods.ts";
import type { RelayedCall } from "./relayed-call.ts";
import { admitReply, formatError, openRestCall } from "./rest-relay.ts";
import { dial, forward, ignore, type Upstream } from "./upstream.ts";

/** The bits of a frame's first two bytes. See RFC 6455, section 5.2. */
const bits = { final: 0x80, control: 0x08, text: 0x01, masked: 0x80, length: 0x7f } as const;
const endOfHeaders = "\r\n\r\n";

/** Returns where a frame's payload starts and ends, or undefined if its header is incomplete. */
function locatePayload(head: Buffer): { start: number; end: number } | undefined {
  const [, second = 0] = head;
  const shortLength = second & bits.length;
  const lengthBytes = { 126: 2, 127: 8 }[shortLength] ?? 0;
  const start = 2 + lengthBytes + (second & bits.masked ? 4 : 0);
  if (head.length < start) return undefined;
  const length = head.subarray(2, 2 + lengthBytes).reduce((sum, byte) => sum * 256 + byte, 0);
  return { start, end: start + (lengthBytes > 0 ? length : shortLength) };
}

function readPayload(frame: Buffer): Uint8Array {
  const { start = 0 } = locatePayload(frame) ?? {};
  const payload = frame.subarray(start);
  if (!(frame.readUInt8(1) & bits.masked)) return payload;
  return payload.map((byte, index) => byte ^ frame.readUInt8(start - 4 + (index % 4)));
}

/** A control frame, or the frames of one message with a copy of its content. */
interface Unit {
  readonly bytes: Buffer;
  readonly message?: Buffer;
}

/** Returns a function that splits one direction of a WebSocket into units. */
function createSplitter(): (chunk: Buffer) => readonly Unit[] {
  const splitter = new FrameSplitter((head) => locatePayload(head)?.end);
  const fragments: Buffer[] = [];
  let messageBytes = 0;
  return (chunk) =>
    splitter.push(chunk).flatMap((frame): Unit | [] => {
      if (frame.readUInt8(0) & bits.control) return { bytes: frame };
      messageBytes = frame.length + (fragments.push(frame) > 1 ? messageBytes : 0);
      checkSize(messageBytes);
      if (!(frame.readUInt8(0) & bits.final)) return [];
      const frames = fragments.splice(0);
      return { bytes: Buffer.concat(frames), message: Buffer.concat(frames.map(readPayload)) };
    });
}

/** Creates a text frame of up to 64 KiB. */
function toTextFrame(text: string): Buffer {
  const size = Buffer.byteLength(text);
  const length = size < 126 ? [size] : [126, size >> 8, size & 0xff];
  return Buffer.concat([Buffer.from([bits.final | bits.text, ...length]), Buffer.from(text)]);
}

/** Returns the response that accepts an upgrade. See RFC 6455, section 4.2.2. */
function formatHandshake({ headers }: IncomingMessage): string {
  const key = `${headers["sec-websocket-key"]}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
  const accept = `Sec-WebSocket-Accept: ${hash("sha1", key, "base64")}`;
  return `HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n${accept}${endOfHeaders}`;
}

/** Relays a request to upgrade a connection, and then the WebSocket's frames as they are. */
export function relayWebSocket(request: IncomingMessage, head: Buffer, upstream: Upstream): void {
  const { method = "GET", url = "/", socket: app } = request;
  const verb = new URLSearchParams(parseQueryString(url)).get("method") || method;
  const route = findRestRoute(verb, url);
  const bytesBeforeUpgrade = app.bytesWritten;
  const call = openRestCall(request, route, upstream, (error) => {
    // lnd accepts the upgrade before it looks at the call.
    if (app.bytesWritten === bytesBeforeUpgrade) app.write(formatHandshake(request));
    app.end(toTextFrame(formatError(error, call.isStream)));
  });
  const lnd = dial(upstream, "http/1.1").on("error", ignore);
  app.on("error", ignore).on("close", () => call.close());
  // The request may wait for a fault, and the socket reports that the app has gone only if it is read.
  app.on("end", () => app.destroySoon());
  void call.abandoned.then(() => lnd.destroySoon());
  relayResponses(lnd, app, call);
  app.unshift(head);
  relayRequests(request, lnd, { call, route });
}

function relayRequests(
  { method, url, rawHeaders, socket: app }: IncomingMessage,
  lnd: Socket,
  { call, route }: { readonly call: RelayedCall; readonly route: RestRoute },
): void {
  const headers = rawHeaders.map((text, index) => (index % 2 ? `: ${text}` : `\r\n${text}`));
  const upgrade = Buffer.from(
    `${method} ${url} HTTP/1.1${headers.join("")}${endOfHeaders}`,
    "latin1",
  );
  const queue = pLimit(1);
  let queuedBytes = 0;
  const enqueue = ({ bytes, message }: Unit) => {
    queuedBytes += bytes.length;
    checkSize(queuedBytes);
    void queue(async () => {
      if (!message || (await call.request(route.decodeRequest(message)))) forward(bytes, app, lnd);
      queuedBytes -= bytes.length;
    });
  };
  // Without a body, the upgrade itself is the request. Otherwise, each message is one.
  enqueue({ bytes: upgrade, ...(!route.hasBody && { message: Buffer.alloc(0) }) });
  const split = createSplitter();
  readWithinLimit(app, app, (chunk) => {
    for (const unit of split(chunk)) enqueue(route.hasBody ? unit : { bytes: unit.bytes });
  });
}

/** Passes each chunk from `source` to `read`. If a message is too large, tells the app and hangs up. */
function readWithinLimit(source: Socket, app: Socket, read: (chunk: Buffer) => void): void {
  source.on("data", (chunk: Buffer) => {
    try {
      read(chunk);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      source.pause();
      app.end(toTextFrame(formatError(new RpcError("RESOURCE_EXHAUSTED", error.message), true)));
      app.destroySoon();
    }
  });
}

function relayResponses(lnd: Socket, app: Socket, call: RelayedCall): void {
  const split = createSplitter();
  /** lnd's HTTP response, until its headers are complete. */
  let handshake: Buffer | undefined = Buffer.alloc(0);
  let isUpgraded = true;
  let last: { readonly passes: boolean } | undefined;
  const relayFrames = (chunk: Buffer) => {
    for (const { bytes, message } of isUpgraded ? split(chunk) : [{ bytes: chunk }]) {
      const outcome = message && admitReply(call, message);
      if (outcome?.isLast) last = outcome;
      if (outcome?.passes !== false) forward(bytes, lnd, app);
    }
  };
  readWithinLimit(lnd, app, (chunk) => {
    if (handshake === undefined) return relayFrames(chunk);
    const bytes = Buffer.concat([handshake, chunk]);
    const end = bytes.indexOf(endOfHeaders) + endOfHeaders.length;
    handshake = end < endOfHeaders.length ? bytes : undefined;
    if (handshake) return;
    isUpgraded = bytes.toString("latin1", 0, 12).endsWith(" 101");
    forward(bytes.subarray(0, end), lnd, app);
    relayFrames(bytes.subarray(end));
  });
  // lnd ends a call by closing its connection. One that the relay has closed reports no end.
  lnd.on("end", () => {
    if (last?.passes ?? (!isUpgraded || call.status(undefined))) app.destroySoon();
  });
  lnd.on("error", () => app.destroySoon());
}
