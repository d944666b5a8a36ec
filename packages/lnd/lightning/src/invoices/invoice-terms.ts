import { formatGoFloat } from "@leaderlab/golang";
import { LndError, type LndRelease, minCltvDelta } from "@leaderlab/lnd-node";

/** lnd's limits for invoices. */
export const invoiceLimits = {
  memoBytes: 1024,
  /** 100,000 bitcoins. */
  amountMsat: 10_000_000_000_000_000n,
  expirySeconds: 31_536_000,
  cltvDelta: 65_535,
  routeHints: 20,
} as const;

const defaultExpirySeconds = { normal: 86_400, amp: 2_592_000 } as const;
/** The default of `--bitcoin.timelockdelta`. */
export const defaultCltvDelta = 80;
const satPerBtc = 100_000_000n;

/**
 * Converts an amount that is given in satoshis or in millisatoshis to millisatoshis. Throws an
 * `LndError` if both are set, or if either is negative.
 */
export function readAmountMsat(sat: string, msat: string): bigint {
  const [inSat, inMsat] = [BigInt(sat), BigInt(msat)];
  if (inSat !== 0n && inMsat !== 0n) throw new LndError("satAndMsat");
  if (inSat < 0n || inMsat < 0n) throw new LndError("negativeAmount");
  return inSat === 0n ? inMsat : BigInt.asUintN(64, inSat * 1000n);
}

/** Throws an `LndError` for an amount that is out of range. */
export function checkInvoiceAmount(msat: bigint): void {
  const signed = BigInt.asIntN(64, msat);
  if (signed < 0n) throw new LndError("negativeInvoiceValue", signed);
  if (msat / 1000n > invoiceLimits.amountMsat / 1000n) {
    throw new LndError(
      "invoiceAmountTooLarge",
      formatBtc(msat),
      formatBtc(invoiceLimits.amountMsat),
    );
  }
}

/** Formats an amount in BTC. Mirrors: btcutil Amount.String. */
function formatBtc(msat: bigint): string {
  const sat = msat / 1000n;
  const fraction = String(sat % satPerBtc)
    .padStart(8, "0")
    .replace(/0+$/, "");
  return `${sat / satPerBtc}${fraction === "" ? "" : `.${fraction}`} BTC`;
}

/**
 * Returns an invoice's expiry in seconds, or the default. Throws an `LndError` if it is too long.
 */
export function readExpiry(requested: string, isAmp: boolean): number {
  const seconds = Number(requested);
  if (seconds <= 0) return isAmp ? defaultExpirySeconds.amp : defaultExpirySeconds.normal;
  if (seconds > invoiceLimits.expirySeconds) {
    const max = formatGoFloat(invoiceLimits.expirySeconds);
    throw new LndError("expiryTooLong", formatGoFloat(seconds), max);
  }
  return seconds;
}

/** Returns the final CLTV delta, or the default. Throws an `LndError` if it is out of range. */
export function readCltvDelta(
  requested: string,
  defaultDelta = defaultCltvDelta,
  release: LndRelease,
): number {
  const delta = BigInt(requested);
  if (delta > BigInt(invoiceLimits.cltvDelta)) {
    throw new LndError("cltvDeltaTooLarge", requested, invoiceLimits.cltvDelta);
  }
  if (delta === 0n) return defaultDelta;
  const min = minCltvDelta(release);
  if (delta < BigInt(min)) throw new LndError("cltvDeltaTooSmall", requested, min);
  return Number(delta);
}
