import { sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import { parseHex, parseInteger } from "../core/argument.ts";
import type { CommandContext } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { readPaymentAddress } from "./payment-request.ts";

/** The custom record type in which keysend carries the preimage. */
const keysendRecord = "5482373484";

/**
 * Builds a payment to a node without a payment request. Each value comes from its flag, or else
 * from the next positional argument. Throws LncliError. Mirrors: lncli SendPayment.
 */
export function directPayment(call: CommandContext): lnd.routerrpc.SendPaymentRequestInput {
  const { flags } = call;
  const args = [...call.args];
  const destination = flags.isSet("dest") ? flags.string("dest") : args.shift();
  if (destination === undefined) throw new LncliError(lncliTexts.destinationMissing);
  const dest = parseHex(destination);
  if (dest.length !== 33) throw new LncliError(lncliTexts.destinationLength(dest.length));
  const amt = flags.isSet("amt") ? flags.integer("amt") : parseAmount(args.shift());
  const { payment_hash, dest_custom_records } = readPaymentHash(call, args);
  const delta = flags.isSet("final_cltv_delta")
    ? flags.integer("final_cltv_delta")
    : parseInteger(args.shift() ?? "0");
  const payment_addr = readPaymentAddress(flags, args[0]);
  return {
    dest,
    amt: String(amt),
    payment_hash,
    payment_addr,
    final_cltv_delta: Number(BigInt.asIntN(32, delta)),
    dest_custom_records,
    amp: flags.boolean("amp"),
    cancelable: flags.boolean("cancelable"),
    ...(flags.isSet("route_hints") && {
      route_hints: parseRouteHints(flags.string("route_hints")),
    }),
  };
}

function parseAmount(text: string | undefined): bigint {
  return text === undefined ? 0n : parseInteger(text, lncliTexts.undecodablePaymentAmount);
}

/** Returns the payment hash and, for keysend, the record with the preimage. */
function readPaymentHash({ flags, terminal }: CommandContext, args: string[]) {
  const isAmp = flags.boolean("amp");
  if (flags.boolean("keysend")) {
    if (isAmp) throw new LncliError(lncliTexts.keysendAndAmp);
    if (flags.isSet("payment_hash")) throw new LncliError(lncliTexts.keysendWithHash);
    const preimage = Buffer.from(terminal.random.nextBytes(32));
    const payment_hash = sha256(preimage);
    return { payment_hash, dest_custom_records: { [keysendRecord]: preimage } };
  }
  if (isAmp) return { payment_hash: Buffer.alloc(0), dest_custom_records: {} };
  const hex = flags.isSet("payment_hash") ? flags.string("payment_hash") : args.shift();
  if (hex === undefined) throw new LncliError(lncliTexts.paymentHashMissing);
  const payment_hash = parseHex(hex);
  if (payment_hash.length === 32) return { payment_hash, dest_custom_records: {} };
  throw new LncliError(lncliTexts.paymentHashLength(payment_hash.length));
}

/**
 * Parses `--route_hints`. The error for a non-array matches Go's json.Unmarshal, and the other
 * error messages are leaderlab's own.
 */
export function parseRouteHints(text: string): readonly lnd.RouteHintInput[] {
  let hints: unknown;
  try {
    hints = JSON.parse(text);
    // A trial encoding rejects elements of the wrong shape before anything is sent.
    if (Array.isArray(hints))
      lnd.router.methods.SendPaymentV2.encodeRequest({ route_hints: hints });
  } catch (error) {
    throw new LncliError(lncliTexts.invalidRouteHints((error as Error).message));
  }
  if (Array.isArray(hints)) return hints;
  if (hints === null) return [];
  const kind = typeof hints === "boolean" ? "bool" : typeof hints;
  throw new LncliError(lncliTexts.invalidRouteHints(lncliTexts.routeHintsNotArray(kind)));
}
