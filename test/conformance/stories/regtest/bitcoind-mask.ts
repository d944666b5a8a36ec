import { JsonNumber, parseJson } from "../../../../packages/bitcoin/bitcoind/src/protocol/json.ts";
import { isObject, words } from "../mask.ts";
import { at } from "../values.ts";

/** Fields whose values differ between two real runs, besides those that every story masks. */
export const randomKeys = [
  ...words(`mediantime blocktime timereceived nonce size weight strippedsize
  size_on_disk blockindex locktime hex txinwitness`),
];

/**
 * Fields that are known to differ wherever they appear: those that only Knots 29 or only Core 30 has,
 * and those that the lab leaves out or simplifies. Only a step that is `complete` keeps them, so that
 * they do not hide a new difference in the others.
 */
const differingKeys =
  words(`txcount header_version dustrelayfee dustrelayfeefloor dustdynamic rbf_policy truc_policy
  mintxfee isactive use_txids in_mempool startingpriority currentpriority error_index balance
  unconfirmed_balance immature_balance permitbaremultisig maxdatacarriersize flags warnings hash
  desc parent_desc parent_descs hdkeypath hdseedid hdmasterfingerprint timestamp birthtime keypoolsize
  usage unbroadcast unbroadcastcount mempoolminfee minrelaytxfee incrementalrelayfee initialblockdownload`);

/** Masks what `mask.ts` does not know: legacy addresses, and the folder of the wallets. */
export function maskText(text: string): string {
  return text
    .replaceAll(/\b[mn][1-9A-HJ-NP-Za-km-z]{32,33}\b/g, "<p2pkh>")
    .replaceAll(/'[^' ]*regtest\/wallets/g, "'<wallets>");
}

/** Parses a response for a recording. A number with decimals becomes text, which keeps its format. */
export function readResponse(text: string, isComplete = false): unknown {
  const convert = (value: unknown, key: string): unknown => {
    // The wallet puts change at a random position.
    if (value instanceof JsonNumber && (key === "n" || key === "vout")) return "<index>";
    if (value instanceof JsonNumber)
      return /^-?\d+$/.test(value.text) ? Number(value.text) : value.text;
    if (typeof value === "string") return maskText(value);
    if (Array.isArray(value)) {
      const items = value.map((item) => convert(item, key));
      return key === "vout" || key === "details" ? sortOutputs(items) : items;
    }
    if (!isObject(value)) return value;
    const kept = Object.entries(value).filter(([name]) => isComplete || !differingKeys.has(name));
    return Object.fromEntries(kept.map(([name, item]) => [name, convert(item, name)]));
  };
  try {
    return convert(parseJson(text), "");
  } catch {
    return maskText(text);
  }
}

/** Sorts outputs, or a wallet's entries for them, by their amounts. */
function sortOutputs(outputs: readonly unknown[]): readonly unknown[] {
  const getAmount = (output: unknown) => Number(at(output, "value", at(output, "amount")));
  return outputs.toSorted((a, b) => getAmount(a) - getAmount(b));
}
