import * as lnd from "@leaderlab/proto/lnd";
import { parseFloatArgument, parseInteger, parseUnsigned } from "../core/argument.ts";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printReply } from "../core/print-reply.ts";
import { wrapStatus } from "../core/rpc-status.ts";
import { parseChannelPoint } from "./chain-arguments.ts";

const { GetInfo, UpdateChannelPolicy } = lnd.lightning.methods;
const { policy: texts } = lncliTexts;
const maxTimeLockDelta = 65_535n;
const otherFields = [
  ...["max_htlc_msat", "min_htlc_msat", "create_missing_edge"],
  ...["inbound_base_fee_msat", "inbound_fee_rate_ppm"],
];

/** `lncli updatechanpolicy`, which leaves the fields that it is not given as they are. */
export const runUpdatePolicy: CommandHandler = async (call) => {
  const request = readRequest(call);
  const { base_fee_msat, fee_rate, time_lock_delta } = request.partial_update;
  // An older node refuses a request without a delta by itself, but would set a missing fee to 0.
  if (time_lock_delta && !(base_fee_msat && fee_rate)) await requirePartialUpdates(call);
  const { connection, terminal } = call;
  const reply = await connection.unary(UpdateChannelPolicy, request, terminal.cancelOnSignal());
  printReply(terminal, UpdateChannelPolicy.responseType, reply);
};

async function requirePartialUpdates({ connection, terminal }: CommandContext): Promise<void> {
  const { version } = await connection
    .unary(GetInfo, {}, terminal.cancelOnSignal())
    .catch((error) => {
      throw wrapStatus(texts.versionUnknown, error);
    });
  const [major = 0, minor = 0, patch = 0] = version.split(/[.-]/).map(Number);
  const isSupported = major > 0 || minor > 21 || (minor === 21 && patch >= 99);
  if (!isSupported) throw new LncliError(texts.partialUnsupported(version));
}

function readRequest({ flags, args }: CommandContext) {
  const remaining = [...args];
  const lastPoint = remaining.at(-1)?.includes(":") ? remaining.pop() : undefined;
  const argumentCount = remaining.length;
  const take = <T>(name: string, parse: (text: string) => T) => {
    const text = flags.isSet(name) ? flags.string(name) : remaining.shift();
    return text === undefined ? undefined : parse(text);
  };
  const base = take("base_fee_msat", (text) =>
    parseInteger(text, texts.undecodable("base_fee_msat")),
  );
  const hasPpm = flags.isSet("fee_rate_ppm");
  if (hasPpm && flags.isSet("fee_rate")) throw new LncliError(texts.twoRates);
  const rate = hasPpm
    ? Number(parseUnsigned(flags.string("fee_rate_ppm"), texts.undecodable("fee_rate_ppm"), 32))
    : take("fee_rate", (text) => parseFloatArgument(text, texts.undecodable("fee_rate")));
  const delta = take("time_lock_delta", parseDelta);
  const given = [base, rate, delta].filter((value) => value !== undefined).length;
  if (remaining.length < argumentCount && given < 3) throw new LncliError(texts.incomplete);
  if (given === 0 && !otherFields.some((name) => flags.isSet(name)))
    throw new LncliError(texts.nothingToUpdate);
  const point = readPoint(flags, remaining, lastPoint);
  return {
    ...(point ? { chan_point: parseChannelPoint(point, texts.unparsablePoint) } : { global: true }),
    base_fee_msat: String(base ?? 0n),
    ...(hasPpm ? { fee_rate_ppm: rate } : { fee_rate: rate }),
    time_lock_delta: delta,
    partial_update: {
      base_fee_msat: base !== undefined,
      fee_rate: rate !== undefined,
      time_lock_delta: delta !== undefined,
    },
    inbound_fee: readInboundFee(flags),
    min_htlc_msat: String(flags.unsigned("min_htlc_msat")),
    min_htlc_msat_specified: flags.isSet("min_htlc_msat"),
    max_htlc_msat: String(flags.unsigned("max_htlc_msat")),
    create_missing_edge: flags.boolean("create_missing_edge"),
  };
}

function parseDelta(text: string): number {
  const delta = parseUnsigned(text, texts.unparsableDelta(text));
  if (delta > maxTimeLockDelta) throw new LncliError(texts.deltaTooBig(maxTimeLockDelta));
  if (delta === 0n) throw new LncliError(texts.zeroDelta);
  return Number(delta);
}

function readPoint(flags: FlagValues, args: readonly string[], lastPoint: string | undefined) {
  const isSet = flags.isSet("chan_point");
  const [point, extra] = lastPoint === undefined && !isSet ? args : [lastPoint, ...args];
  if (extra !== undefined) throw new LncliError(texts.unexpected(extra));
  if (!isSet) return point;
  if (point !== undefined) throw new LncliError(texts.secondPoint(point));
  return flags.string("chan_point");
}

function readInboundFee(flags: FlagValues): lnd.InboundFeeInput | undefined {
  const names = ["inbound_base_fee_msat", "inbound_fee_rate_ppm"];
  const [base_fee_msat, fee_rate_ppm] = names.map((name) => {
    const value = flags.integer(name);
    if (BigInt.asIntN(32, value) !== value) throw new LncliError(texts.outOfRange(name));
    return Number(value);
  });
  const count = names.filter((name) => flags.isSet(name)).length;
  if (count === 1) throw new LncliError(texts.inboundFeePair);
  return count === 0 ? undefined : { base_fee_msat, fee_rate_ppm };
}
