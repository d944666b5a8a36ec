/** The messages sent to rejected clients. */
export const refusalText = {
  noLeader: "leaderlab proxy: no backend leads",
  unreachable: "leaderlab proxy: the leader cannot be reached",
  tooMany: "leaderlab proxy: too many connections",
} as const;

/** The reason for rejecting a client. */
export type Refusal = keyof typeof refusalText;

/** A TLS record with the fatal alert internal_error. */
const tlsAlert = Buffer.from([21, 3, 3, 0, 2, 2, 80]);
const tlsHandshake = 22;
const http2Preface = "PRI ";

/** How many bytes are needed to detect a client's protocol. */
export const protocolSniffBytes = 4;

/**
 * Returns the bytes to send to a rejected client before closing the connection. A TLS client gets
 * an alert, so that it fails at once (UNAVAILABLE in gRPC) instead of waiting. An HTTP/1.1 client
 * gets a 503 in lnd's REST format. Other clients get nothing.
 */
export function refusalReply(firstBytes: Buffer, refusal: Refusal): Buffer {
  if (firstBytes[0] === tlsHandshake) return tlsAlert;
  const start = firstBytes.toString("latin1");
  if (!/^[A-Z]/.test(start) || start.startsWith(http2Preface)) return Buffer.alloc(0);
  const body = JSON.stringify({ code: 14, message: refusalText[refusal], details: [] });
  return Buffer.from(
    "HTTP/1.1 503 Service Unavailable\r\nContent-Type: application/json\r\n" +
      `Retry-After: 1\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
  );
}
