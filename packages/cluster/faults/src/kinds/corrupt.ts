import { rateField } from "../common/fields.ts";
import { defineLinkFault } from "../common/link-fault.ts";

/**
 * Models a faulty middlebox that corrupts bytes and recomputes the TCP checksum. TLS detects this
 * and closes the connection; over plaintext, the application receives the corrupted bytes.
 */
export const corrupt = defineLinkFault({
  kind: "corrupt",
  fields: { rate: rateField },
  summary: "one byte is corrupted in a share of the chunks",
  runtimes: ["sockets"],
  describeEffect: ({ rate }) =>
    `corrupts a byte in ${Number((rate * 100).toFixed(2))} % of its chunks`,
  toxic: ({ rate }) => ({
    changeBytes(bytes, random) {
      if (random.nextFloat() >= rate) return bytes;
      const changed = Buffer.from(bytes);
      const index = Math.floor(random.nextFloat() * changed.length);
      changed[index] = (changed[index] ?? 0) ^ (1 + Math.floor(random.nextFloat() * 255));
      return changed;
    },
  }),
});
