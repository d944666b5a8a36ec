import { type ClientHttp2Session, connect, constants, type OutgoingHttpHeaders } from "node:http2";

/** A raw HTTP/2 request, built without a gRPC library. */
export interface RawRequest {
  /** Headers to merge into those of a valid KV/Range call. */
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: Uint8Array;
  /** Whether the client half-closes the stream. Defaults to true. */
  readonly isEnded?: boolean;
}

/** A raw HTTP/2 response. */
export interface RawReply {
  readonly headers: Readonly<Record<string, string>>;
  /** The header names in wire order, including duplicates. */
  readonly headerNames: readonly string[];
  readonly body: Buffer;
  /** Undefined if the stream ended without trailers. */
  readonly trailers: Readonly<Record<string, string>> | undefined;
  /** The RST_STREAM error code, or 0. */
  readonly resetCode: number;
}

/** Adds gRPC's length prefix to a message. A `flag` of 1 marks the message as compressed. */
export function framed(message: Uint8Array, flag = 0): Buffer {
  const head = Buffer.from([flag, 0, 0, 0, 0]);
  head.writeUInt32BE(message.length, 1);
  return Buffer.concat([head, message]);
}

/** Connects to a URL without verifying the certificate. */
export function openHttp2(url: string): ClientHttp2Session {
  const session = connect(url, { rejectUnauthorized: false });
  session.on("error", () => {});
  return session;
}

const correctHeaders: OutgoingHttpHeaders = {
  ":method": "POST",
  ":path": "/etcdserverpb.KV/Range",
  "content-type": "application/grpc",
  te: "trailers",
};

/** Sends one request and reads the whole response. Headers set to undefined are omitted. */
export function exchange(session: ClientHttp2Session, request: RawRequest): Promise<RawReply> {
  const { headers = {}, body = new Uint8Array(), isEnded = true } = request;
  const given = Object.entries({ ...correctHeaders, ...headers }).filter(
    ([, value]) => value !== undefined,
  );
  return new Promise((resolve) => {
    const stream = session.request(Object.fromEntries(given), { endStream: false });
    const chunks: Buffer[] = [];
    let replied: RawReply["headers"] = {};
    let headerNames: readonly string[] = [];
    let trailers: RawReply["trailers"];
    stream.on("response", (received, _flags, ...[raw = []]: readonly string[][]) => {
      replied = textsOf(received);
      headerNames = raw.filter((_, at) => at % 2 === 0);
    });
    stream.on("trailers", (received) => {
      trailers = textsOf(received);
    });
    stream.on("data", (chunk: Buffer) => chunks.push(chunk));
    stream.on("error", () => {});
    stream.on("close", () => {
      const resetCode = stream.rstCode ?? constants.NGHTTP2_NO_ERROR;
      const body = Buffer.concat(chunks);
      resolve({ headers: replied, headerNames, body, trailers, resetCode });
    });
    if (isEnded) stream.end(body);
    else stream.write(body);
  });
}

function textsOf(headers: object): Readonly<Record<string, string>> {
  const texts = Object.entries(headers).map(([name, value]) => [name, String(value)]);
  return Object.fromEntries(texts.filter(([name]) => name !== "date"));
}
