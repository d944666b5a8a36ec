/** Returns whether a value looks like base64, possibly wrapped over several lines. */
export function isBase64(value: string): boolean {
  const digits = value.replace(/\r?\n/g, "");
  return digits.length >= 4 && digits.length % 4 === 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(digits);
}

/** Decodes base64-encoded UTF-8 text. Returns undefined for binary data, such as a key. */
export function decodeBase64Text(value: string): string | undefined {
  if (!isBase64(value)) return undefined;
  const text = Buffer.from(value, "base64").toString("utf8");
  return text.includes("\0") || text.includes("\ufffd") ? undefined : text;
}
