/** Matches strings that need no escaping: printable ASCII except `%`. */
const unescapedPattern = /^[ -$&-~]*$/;

/**
 * Percent-encodes a status message for the `grpc-message` header. Mirrors: grpc-go
 * encodeGrpcMessage.
 */
export function encodeGrpcMessage(text: string): string {
  if (unescapedPattern.test(text)) return text;
  let encoded = "";
  for (const byte of Buffer.from(text, "utf8")) {
    const isPlain = byte >= 0x20 && byte <= 0x7e && byte !== 0x25;
    encoded += isPlain
      ? String.fromCharCode(byte)
      : `%${byte.toString(16).toUpperCase().padStart(2, "0")}`;
  }
  return encoded;
}
