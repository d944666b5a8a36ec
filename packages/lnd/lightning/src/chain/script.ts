import { decodeAddress, encodeAddress } from "./address.ts";
import type { FallbackAddress } from "./fallback-address.ts";
import type { NetworkParams } from "./network-params.ts";

/**
 * The standard output scripts: the opcodes before and after the hash or key, and lnd's name for the
 * type.
 */
const templates = [
  { version: 0, before: "0014", after: "", length: 20, type: "SCRIPT_TYPE_WITNESS_V0_PUBKEY_HASH" },
  { version: 0, before: "0020", after: "", length: 32, type: "SCRIPT_TYPE_WITNESS_V0_SCRIPT_HASH" },
  { version: 1, before: "5120", after: "", length: 32, type: "SCRIPT_TYPE_WITNESS_V1_TAPROOT" },
  { version: 17, before: "76a914", after: "88ac", length: 20, type: "SCRIPT_TYPE_PUBKEY_HASH" },
  { version: 18, before: "a914", after: "87", length: 20, type: "SCRIPT_TYPE_SCRIPT_HASH" },
] as const;

/** lnd's name for a script type. */
export type ScriptType =
  (typeof templates)[number]["type"] | "SCRIPT_TYPE_NULLDATA" | "SCRIPT_TYPE_NON_STANDARD";

/** Returns an address's output script in hex. */
function toScript({ version, program }: FallbackAddress): string {
  const template = templates.find(
    (template) => template.version === version && template.length === program.length,
  );
  if (template === undefined) throw new RangeError(`no script for version ${version}`);
  return `${template.before}${program.toString("hex")}${template.after}`;
}

/**
 * Returns the output script for an address, or undefined if it is for another network. Throws an
 * `LndError` if it is invalid.
 */
export function addressToScript(text: string, network: NetworkParams): string | undefined {
  const decoded = decodeAddress(text, network);
  return decoded.kind === "script" && decoded.isForNetwork ? toScript(decoded.address) : undefined;
}

/** Returns a script's type and address. The address is empty if the script has none. */
export function describeScript(
  script: string,
  network: NetworkParams,
): { readonly type: ScriptType; readonly address: string } {
  const template = templates.find(
    ({ before, after, length }) =>
      script.length === before.length + after.length + 2 * length &&
      script.startsWith(before) &&
      script.endsWith(after),
  );
  if (template === undefined) {
    return {
      type: isNullData(script) ? "SCRIPT_TYPE_NULLDATA" : "SCRIPT_TYPE_NON_STANDARD",
      address: "",
    };
  }
  const hex = script.slice(template.before.length, script.length - template.after.length);
  const program = Buffer.from(hex, "hex");
  return {
    type: template.type,
    address: encodeAddress({ version: template.version, program }, network),
  };
}

/** Whether a script is OP_RETURN with at most one push, of up to 80 bytes. */
function isNullData(script: string): boolean {
  if (/^6a(5[1-9a-f]|60)?$/.test(script)) return true;
  // Lengths above 75 follow OP_PUSHDATA1.
  const [, length, data = ""] = /^6a(?:4c|(?=[0-3].|4[0-9ab]))(..)(.{0,160})$/.exec(script) ?? [];
  return length !== undefined && 2 * Number.parseInt(length, 16) === data.length;
}
