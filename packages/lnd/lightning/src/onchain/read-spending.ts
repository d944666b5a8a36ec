import type { Ledger, Outpoint, PsbtParts, Transaction, TxOutput } from "@leaderlab/ledger";
import { type ChannelSettings, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { formatTxid, parseTxid } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { addressToScript } from "../chain/script.ts";
import type { CoinSelectionOptions } from "./spend-params.ts";

/** A fee rate of 1 sat/vbyte, in satoshis per 1,000 weight units. */
export const oneSatPerVbyte = 250n;
/** The minimum relay fee rate. */
export const floorSatPerKw = 253n;
/** 1,000 sat/vbyte: the highest rate of a sweep, and of a transaction that btcwallet creates. */
export const maxSatPerKw = 250_000n;
const psbtMagic = Buffer.from("psbt\xff", "latin1");
const maxLabelBytes = 500;

/** The request fields that can set a fee rate. */
export interface FeeRequest {
  readonly sat_per_vbyte?: string | undefined;
  readonly sat_per_kw?: string | undefined;
  readonly target_conf?: number | undefined;
}

/** Returns the fee rate that a request sets, in sat/kw, or 0 if it sets none. */
export function readExplicitRate({ sat_per_vbyte = "0", sat_per_kw = "0" }: FeeRequest): bigint {
  return BigInt(sat_per_vbyte) * oneSatPerVbyte || BigInt(sat_per_kw);
}

/** Throws an `LndError` if a request has the field that `sat_per_vbyte` has replaced. */
export function rejectSatPerByte({
  sat_per_byte,
}: {
  readonly sat_per_byte: string | number;
}): void {
  if (Number(sat_per_byte) !== 0) throw new LndError("satPerByteRemoved");
}

/**
 * Returns a request's fee rate in sat/kw, or the lab's estimate if it names none. Throws an
 * `LndError` if fields conflict. Mirrors: lnd lnrpc.CalculateFeeRate.
 */
export function readFeeRate(request: FeeRequest, ledger?: Ledger): bigint {
  const { target_conf = 0 } = request;
  const rate = readExplicitRate(request);
  if (rate !== 0n && target_conf !== 0) throw new LndError("feePreferenceConflict");
  if (rate === 0n) return ledger?.fees.satPerKw ?? floorSatPerKw;
  return rate > floorSatPerKw ? rate : floorSatPerKw;
}

/** Returns the fee rate of a WalletKit request, which lnd does not raise to the relay rate. */
export function readExactRate({ sat_per_vbyte = "0", sat_per_kw = "0" }: FeeRequest): {
  readonly satPerKw?: bigint;
} {
  const satPerKw = BigInt(sat_per_vbyte) * oneSatPerVbyte || BigInt(sat_per_kw);
  return satPerKw > 0n ? { satPerKw } : {};
}

/** The fields that every spending request has. */
interface SpendRequest extends FeeRequest {
  readonly min_confs: number;
  readonly spend_unconfirmed: boolean;
  readonly coin_selection_strategy?: lnd.CoinSelectionStrategy;
  readonly outpoints?: readonly lnd.OutPoint[];
}

/**
 * Reads a request's coin selection options. Throws an `LndError` if they are invalid. Mirrors: lnd
 * lnrpc.ExtractMinConfs.
 */
export function readCoinSelection(
  request: SpendRequest,
  {
    channelSettings,
    ledger,
  }: { readonly channelSettings: ChannelSettings; readonly ledger?: Ledger | undefined },
): CoinSelectionOptions {
  const { picksRandomCoins } = channelSettings;
  const {
    min_confs,
    spend_unconfirmed,
    coin_selection_strategy: strategy,
    outpoints = [],
  } = request;
  const satPerKw = readFeeRate(request, ledger);
  if (min_confs < 0) throw new LndError("negativeMinConfs");
  if (min_confs > 0 && spend_unconfirmed) throw new LndError("unconfirmedAndMinConfs");
  if (typeof strategy === "number") throw new LndError("unknownCoinStrategy", strategy);
  return {
    satPerKw,
    minConfirmations: spend_unconfirmed ? 0 : Math.max(1, min_confs),
    isRandom:
      strategy === "STRATEGY_RANDOM" || (strategy !== "STRATEGY_LARGEST" && picksRandomCoins),
    from: outpoints.map(readSelectedOutpoint),
  };
}

/** Reads a coin to spend. lnd ignores `txid_bytes` here. Mirrors: lnd toWireOutpoints. */
function readSelectedOutpoint({ txid_str: text, output_index: index }: lnd.OutPoint): Outpoint {
  if (!/^[0-9a-f]{0,64}$/i.test(text)) throw new LndError("invalidOutpoints");
  return { txid: parseTxid(text), index };
}

/**
 * Reads an outpoint. Throws an `LndError` if it is missing. Mirrors: lnd
 * walletrpc.UnmarshallOutPoint.
 */
export function readOutpoint(outpoint: lnd.OutPoint | null): Outpoint {
  if (outpoint === null) throw new LndError("noOutpoint");
  const { txid_bytes: bytes, txid_str: text, output_index: index } = outpoint;
  if (bytes.length === 0 && text === "") throw new LndError("noOutpointTxid");
  return { txid: bytes.length > 0 ? formatTxid(bytes) : parseTxid(text), index };
}

/**
 * Returns a transaction label, or lnd's default. Throws an `LndError` if it is too long. Mirrors:
 * lnd labels.ValidateAPI.
 */
export function readLabel(label: string): string {
  const bytes = Buffer.byteLength(label);
  if (bytes > maxLabelBytes) throw new LndError("labelTooLong", bytes, maxLabelBytes);
  return label || "external";
}

/**
 * Returns the output script for an address. Throws an `LndError` if it is invalid on this network.
 */
export function readScript(address: string, network: NetworkParams): string {
  const script = addressToScript(address, network);
  if (script === undefined) throw new LndError("addressOtherNetwork", address, network.name);
  return script;
}

/**
 * Like `readScript`, but returns undefined for an empty address. lnd's calls word the error for an
 * address of another network differently, so the caller creates it.
 */
export function readOptionalScript(
  address: string,
  network: NetworkParams,
  otherNetwork = (): Error => new LndError("addressNotFor", network.name),
): string | undefined {
  const script = address === "" ? undefined : addressToScript(address, network);
  if (address !== "" && script === undefined) throw otherNetwork();
  return script;
}

/** Converts a map of amounts by address to outputs. Throws an `LndError` for an invalid address. */
export function readOutputs(
  amounts: Readonly<Record<string, string>>,
  network: NetworkParams,
): readonly TxOutput[] {
  return Object.entries(amounts).map(([address, amount]) => {
    const script = addressToScript(address, network);
    if (script === undefined) throw new LndError("addressNotFor", network.name);
    return { amount: BigInt(amount), script };
  });
}

/** Parses a PSBT. Throws an `LndError` if it is invalid. */
export function readPsbt(bytes: Uint8Array, ledger: Ledger): Required<PsbtParts> {
  if (bytes.length === 0) throw new LndError("refusedValue", "EOF");
  if (bytes.length < psbtMagic.length) throw new LndError("refusedValue", "unexpected EOF");
  if (!psbtMagic.equals(bytes.subarray(0, psbtMagic.length))) throw new LndError("psbtMagic");
  try {
    return ledger.psbt.read(bytes);
  } catch {
    throw new LndError("psbtFormat");
  }
}

/** Parses a raw transaction. Throws an `LndError` if it is invalid. */
export function readTransaction(bytes: Uint8Array, ledger: Ledger): Transaction {
  try {
    return ledger.read(bytes);
  } catch {
    throw new LndError("refusedValue", "unexpected EOF");
  }
}
