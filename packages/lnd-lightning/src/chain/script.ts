import { readAddress, writeAddress } from "./address.ts";
import type { FallbackAddress } from "./fallback-address.ts";
import type { NetworkParams } from "./network-params.ts";

/** The standard output scripts: what stands before and after the hash or the key, and lnd's name for them. */
const forms = [
  { version: 0, before: "0014", after: "", length: 20, type: "SCRIPT_TYPE_WITNESS_V0_PUBKEY_HASH" },
  { version: 0, before: "0020", after: "", length: 32, type: "SCRIPT_TYPE_WITNESS_V0_SCRIPT_HASH" },
  { version: 1, before: "5120", after: "", length: 32, type: "SCRIPT_TYPE_WITNESS_V1_TAPROOT" },
  { version: 17, before: "76a914", after: "88ac", length: 20, type: "SCRIPT_TYPE_PUBKEY_HASH" },
  { version: 18, before: "a914", after: "87", length: 20, type: "SCRIPT_TYPE_SCRIPT_HASH" },
] as const;

/** lnd's name for a kind of script. */
export type ScriptType = (typeof forms)[number]["type"] | "SCRIPT_TYPE_NON_STANDARD";

/** The output script of an address, in hexadecimal. */
export function scriptOf({ version, program }: FallbackAddress): string {
  const form = forms.find((one) => one.version === version && one.length === program.length);
  if (form === undefined) throw new RangeError(`no script for version ${version}`);
  return `${form.before}${program.toString("hex")}${form.after}`;
}

/** The script of an address's text. Throws LndError, also for an address of another network. */
export function scriptOfAddress(text: string, network: NetworkParams): string | undefined {
  const read = readAddress(text, network);
  return read.kind === "script" && read.isForNetwork ? scriptOf(read.address) : undefined;
}

/** What a script is, and its address; empty when it has none. */
export function describeScript(
  script: string,
  network: NetworkParams,
): { readonly type: ScriptType; readonly address: string } {
  const form = forms.find(
    ({ before, after, length }) =>
      script.length === before.length + after.length + 2 * length &&
      script.startsWith(before) &&
      script.endsWith(after),
  );
  if (form === undefined) return { type: "SCRIPT_TYPE_NON_STANDARD", address: "" };
  const hex = script.slice(form.before.length, script.length - form.after.length);
  const program = Buffer.from(hex, "hex");
  return { type: form.type, address: writeAddress({ version: form.version, program }, network) };
}
