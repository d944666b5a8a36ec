import { PaymentError } from "../errors.ts";
import { badField, type Reply, violation } from "./lnurl-service.ts";

/** The amounts that an LNURL accepts, in millisatoshis. */
interface Range {
  readonly min: bigint;
  readonly max: bigint;
}

/** Validates the limits in the app's terms. Neither may be below `lowest`. */
export function readRange(terms: Reply, kind: "Sendable" | "Withdrawable", lowest: number): Range {
  const read = (name: string) => {
    const value = terms[name];
    if (Number.isInteger(value) && Number(value) >= lowest) return BigInt(value as number);
    throw badField(terms, name, `a whole number of millisatoshis, at least ${lowest}`);
  };
  const [min, max] = [read(`min${kind}`), read(`max${kind}`)];
  if (min > max) throw violation(`its min${kind} of ${min} exceeds its max${kind} of ${max}`);
  return { min, max };
}

/** Returns the amount. Throws a `PaymentError` if it is missing or out of range. */
export function requireInRange(amountMsat: bigint | undefined, { min, max }: Range): number {
  const range = min === max ? `exactly ${min} msat` : `from ${min} to ${max} msat`;
  if (amountMsat === undefined)
    throw new PaymentError("no_amount", `the LNURL takes ${range}; pass the amount to pay`);
  if (amountMsat >= min && amountMsat <= max) return Number(amountMsat);
  const reason = amountMsat < min ? "amount_too_low" : "amount_too_high";
  throw new PaymentError(reason, `the LNURL allows ${range}, and not ${amountMsat} msat`);
}
