import { hexToBytes } from "./bytes.ts";
import { isPushOnly } from "./script/parse-script.ts";

/** The version and hex-encoded data of a segwit output. */
export interface WitnessProgram {
  readonly version: number;
  readonly program: string;
}

const key = "(?:210[23].{64}|410[467].{128})";
const patterns = [
  ["witness_v0_keyhash", /^0014.{40}$/],
  ["witness_v0_scripthash", /^0020.{64}$/],
  ["witness_v1_taproot", /^5120.{64}$/],
  ["anchor", /^51024e73$/],
  ["pubkeyhash", /^76a914.{40}88ac$/],
  ["scripthash", /^a914.{40}87$/],
  ["pubkey", new RegExp(`^${key}ac$`)],
  ["multisig", new RegExp(`^(?:51${key}51|5[12]${key}{2}52|5[1-3]${key}{3}53)ae$`)],
] as const;

/** Bitcoin Core's name for the form of an output script. */
export type ScriptType =
  (typeof patterns)[number][0] | "witness_unknown" | "nulldata" | "nonstandard";

/**
 * Classifies a hex-encoded script. Mirrors: Bitcoin Core Solver. Deviates: a multisig of more than
 * three keys, which is not relayed as an output, is `nonstandard`.
 */
export function classifyScript(script: string): ScriptType {
  const [type] = patterns.find(([, pattern]) => pattern.test(script)) ?? [];
  if (type !== undefined) return type;
  if (readWitnessProgram(script)?.version) return "witness_unknown";
  const isData = script.startsWith("6a") && isPushOnly(hexToBytes(script.slice(2)));
  return isData ? "nulldata" : "nonstandard";
}

/** Splits a hex-encoded segwit script, or returns undefined for any other script. */
export function readWitnessProgram(script: string): WitnessProgram | undefined {
  const [, opcode = "", length = "", program] =
    /^(00|5[1-9a-f]|60)(..)(.{4,80})$/.exec(script) ?? [];
  if (program?.length !== 2 * Number.parseInt(length, 16)) return undefined;
  return { version: Math.max(0, Number.parseInt(opcode, 16) - 0x50), program };
}
