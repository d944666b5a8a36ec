/** Thrown by `readBody` when a body exceeds its size limit. */
export class BodyTooLargeError extends Error {
  override readonly name = "BodyTooLargeError";

  constructor(maxBytes: number) {
    super(`the body exceeds the limit of ${maxBytes} bytes`);
  }
}

/**
 * Reads a Node stream or a `fetch` body to its end. Throws `BodyTooLargeError` as soon as more than
 * `maxBytes` have arrived, which destroys the stream. A server that still wants to respond passes
 * `request.iterator({ destroyOnReturn: false })`.
 *
 * @example
 * const text = (await readBody(response.body, 1024 * 1024)).toString();
 */
export async function readBody(
  body: AsyncIterable<Uint8Array> | null,
  maxBytes: number,
): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of body ?? []) {
    size += chunk.length;
    if (size > maxBytes) throw new BodyTooLargeError(maxBytes);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
