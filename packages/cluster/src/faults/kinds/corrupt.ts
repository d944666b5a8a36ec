import { rateField } from "../fields.ts";
import { defineLinkFault } from "../link-fault.ts";

/**
 * A broken device on the way that changes bytes and repairs TCP's checksum. TLS notices, and ends the connection; on a
 * plaintext link the application gets the wrong bytes.
 */
export const corrupt = defineLinkFault({
  kind: "corrupt",
  fields: { rate: rateField },
  summary: "one byte of some pieces is changed on the way",
  runtimes: ["sockets"],
  describeEffect: ({ rate }) =>
    `changes a byte in ${Number((rate * 100).toFixed(2))} % of its pieces`,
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
