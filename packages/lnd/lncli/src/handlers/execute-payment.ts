import * as lnd from "@leaderlab/proto/lnd";
import { parseHex, parseUnsigned } from "../core/argument.ts";
import type { CommandContext } from "../core/command.ts";
import { toDisplayText } from "../core/display-text.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { Prompt } from "../core/prompt.ts";
import { parsePublicKey } from "./channels.ts";
import { showLivePayment } from "./live-payment.ts";

type Request = lnd.routerrpc.SendPaymentRequestInput;

/**
 * Applies the shared payment flags, sends the payment and shows its progress. Rejects with an
 * LncliError if the user declines or the payment fails. Mirrors: lncli SendPaymentRequest.
 */
export async function executePayment(call: CommandContext, payment: Request): Promise<void> {
  const { connection, flags, terminal } = call;
  const signal = terminal.cancelOnSignal();
  const baseRequest = applyPaymentFlags(flags, payment);
  const isJson = flags.boolean("json");
  const request = {
    ...baseRequest,
    fee_limit_sat: String(await confirmFeeLimit(call, baseRequest, signal)),
    time_pref: flags.float("time_pref"),
    no_inflight_updates: !flags.boolean("inflight_updates") && isJson,
  };
  const { SendPaymentV2 } = lnd.router.methods;
  const payments = connection.serverStream(SendPaymentV2, request, signal);
  const { status } = await showLivePayment(call, payments, { isJson, signal });
  if (status !== "SUCCEEDED") throw new LncliError(status);
}

function applyPaymentFlags(flags: FlagValues, payment: Request): Request {
  const outgoing_chan_ids = flags
    .list("outgoing_chan_id")
    .map((id) => String(parseUnsigned(id, lncliTexts.undecodableChannels)));
  const last_hop_pubkey = flags.isSet("last_hop")
    ? parsePublicKey(flags.string("last_hop"))
    : Buffer.alloc(0);
  const timeoutNs = flags.duration("timeout");
  if (timeoutNs <= 0n) throw new LncliError(lncliTexts.timeoutNotPositive);
  return {
    ...payment,
    outgoing_chan_ids,
    last_hop_pubkey,
    cltv_limit: Number(BigInt.asIntN(32, flags.unsigned("cltv_limit"))),
    max_shard_size_msat: String(readMaxShardSize(flags)),
    timeout_seconds: Number(BigInt.asIntN(32, timeoutNs / 1_000_000_000n)),
    allow_self_payment: flags.boolean("allow_self_payment"),
    max_parts: Number(BigInt.asUintN(32, flags.unsigned("max_parts"))),
    dest_custom_records: {
      ...payment.dest_custom_records,
      ...parseCustomRecords(flags.string("data")),
    },
  };
}

/** Returns the maximum size of a payment part in millisatoshis, or 0 for no limit. */
function readMaxShardSize(flags: FlagValues): bigint {
  const sizeMsat = flags.unsigned("max_shard_size_msat");
  const sizeSat = flags.unsigned("max_shard_size_sat");
  if (sizeMsat !== 0n && sizeSat !== 0n) throw new LncliError(lncliTexts.bothShardSizes);
  return sizeMsat !== 0n ? sizeMsat : BigInt.asUintN(64, sizeSat * 1000n);
}

/** Parses custom records of the form `ID=HEX,ID=HEX`. */
function parseCustomRecords(text: string): Record<string, Buffer> {
  const records = text === "" ? [] : text.split(",");
  return Object.fromEntries(
    records.map((record) => {
      const [id = "", hex, ...others] = record.split("=");
      if (hex === undefined || others.length > 0) {
        throw new LncliError(lncliTexts.tooManyEqualSigns);
      }
      const key = String(parseUnsigned(id, lncliTexts.invalidData));
      return [key, parseHex(hex, lncliTexts.invalidData)];
    }),
  );
}

/**
 * Returns the fee limit in satoshis. For a payment request, it first asks the user to confirm,
 * unless `--force` is given.
 */
async function confirmFeeLimit(
  call: CommandContext,
  request: Request,
  signal: AbortSignal,
): Promise<bigint> {
  const { connection, flags, terminal } = call;
  const explicitAmount = BigInt(request.amt ?? 0);
  const { payment_request: pay_req = "" } = request;
  if (pay_req === "") return readFeeLimit(flags, explicitAmount);
  const { DecodePayReq } = lnd.lightning.methods;
  const decoded = await connection.unary(DecodePayReq, { pay_req }, signal);
  const amount = decoded.num_satoshis === "0" ? explicitAmount : BigInt(decoded.num_satoshis);
  const feeLimit = readFeeLimit(flags, amount);
  if (flags.boolean("force")) return feeLimit;
  terminal.out(
    [
      `Payment hash: ${decoded.payment_hash}`,
      `Description: ${toDisplayText(decoded.description)}`,
      `Amount (in satoshis): ${amount}`,
      `Fee limit (in satoshis): ${feeLimit}`,
      `Destination: ${decoded.destination}`,
      "",
    ].join("\n"),
  );
  if (await new Prompt(terminal, signal).confirm("Confirm payment")) return feeLimit;
  throw new LncliError(lncliTexts.notConfirmed);
}

/** By default, fees may reach 100% of amounts up to this many satoshis, and 5% of larger ones. */
const fullFeeThresholdSat = 1000n;

function readFeeLimit(flags: FlagValues, amount: bigint): bigint {
  const [isFixed, isPercent] = [flags.isSet("fee_limit"), flags.isSet("fee_limit_percent")];
  if (isFixed && isPercent) throw new LncliError(lncliTexts.bothFeeLimits);
  if (isFixed) return flags.integer("fee_limit");
  if (isPercent) return (amount * flags.integer("fee_limit_percent") + 99n) / 100n;
  return amount <= fullFeeThresholdSat ? amount : (amount * 5n) / 100n;
}
