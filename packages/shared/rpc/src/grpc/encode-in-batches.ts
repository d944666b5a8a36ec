import { partsInTurns } from "@leaderlab/clock";
import { findLongLists } from "../routing/long-lists.ts";

/**
 * Encodes a response, yielding to the event loop between batches of a long repeated field. The
 * batches can simply be concatenated, because protobuf decoders merge repeated fields.
 */
export async function encodeInBatches(
  encode: (response: object) => Buffer,
  response: object,
): Promise<Buffer> {
  const lists = findLongLists(response);
  if (lists.size === 0) return encode(response);
  const encoded: Buffer[] = [];
  const remainingFields: Record<string, unknown> = { ...response };
  for (const [name, items] of lists) {
    remainingFields[name] = [];
    for await (const batch of partsInTurns(items)) {
      encoded.push(encode({ [name]: batch }));
    }
  }
  encoded.push(encode(remainingFields));
  return Buffer.concat(encoded);
}
