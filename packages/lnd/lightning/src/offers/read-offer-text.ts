import { toBytes, toValues } from "../encoding/bech32-words.ts";
import { offerPrefix } from "./offer.ts";

/** The prefixes of an offer, an invoice request and an invoice. */
const prefixes = [offerPrefix, "lnr", "lni"];

const formatByte = (character: string) => `0x${Buffer.from(character, "latin1").toString("hex")}`;

/** Decodes an offer string to its TLV bytes, or throws lnd's error. */
export function readOfferText(text: string): Buffer {
  const fail = (reason: string) => new Error(`bech32: bolt12: ${reason}`);
  // Positions count bytes. A `+` and the whitespace after it join two lines.
  const joined = Buffer.from(text)
    .toString("latin1")
    .replace(/\+[\t-\r ]*|[^!-~]/g, (found, at: number, whole: string) => {
      if (!found.startsWith("+"))
        throw fail(`invalid character: invalid byte ${formatByte(found)} at position ${at}`);
      if (at === 0) throw fail("invalid continuation: '+' must follow a non-whitespace character");
      if ((whole[at + found.length] ?? "+") === "+")
        throw fail("invalid continuation: '+' must join two characters");
      return "";
    });
  if (joined === "") throw fail("empty string");
  const lower = joined.toLowerCase();
  if (joined !== lower && joined !== joined.toUpperCase())
    throw fail("string not all lowercase or all uppercase");
  const separator = lower.lastIndexOf("1");
  const [prefix, data] = [lower.slice(0, separator), lower.slice(separator + 1)];
  if (separator < 1 || data === "") throw fail("missing or invalid separator");
  if (!prefixes.includes(prefix))
    throw fail(`unsupported HRP ${JSON.stringify(prefix)} (want ${prefixes.join("/")})`);
  const words = toValues(data);
  const at = words.indexOf(-1);
  if (at !== -1) {
    const found = `invalid character ${formatByte(data.charAt(at))} at position ${at}`;
    throw fail(`invalid character: ${found} of the cleaned data string`);
  }
  let bytes: Buffer;
  try {
    bytes = toBytes(words);
  } catch (error) {
    throw fail(`base conversion failed: ${(error as Error).message}`);
  }
  if (prefix !== offerPrefix) throw new Error(`expected HRP "${offerPrefix}", got "${prefix}"`);
  return bytes;
}
