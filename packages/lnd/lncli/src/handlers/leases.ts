import { walletKit, type walletrpc } from "@leaderlab/proto/lnd";
import { sha256 } from "@noble/hashes/sha2.js";
import { parseHex, requireArguments } from "../core/argument.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndFormat, callAndPrint } from "./call-and-print.ts";
import { formatOutpoint, parseOutpoint } from "./chain-arguments.ts";

const { methods } = walletKit;
const { errorParsing } = lncliTexts;

/** The ID of the leases that lnd takes itself, as when it funds a PSBT. */
const internalLockId = Buffer.from(sha256(Buffer.from("lnd-internal-lock-id")));

/** `lncli wallet leaseoutput` */
export const runLeaseOutput = callAndPrint(
  () => methods.LeaseOutput,
  ({ flags, args, showHelp }) => {
    if (args.length > 0 || flags.count === 0) return showHelp();
    const outpoint = parseOutpoint(flags.string("outpoint"), errorParsing("outpoint"));
    const id = parseHex(flags.string("lockid"), errorParsing("lockid"));
    if (id.length === 0) throw new LncliError(lncliTexts.lockIdMissing);
    if (flags.unsigned("expiry") === 0n) throw new LncliError(lncliTexts.expiryMissing);
    return { outpoint, id, expiration_seconds: String(flags.unsigned("expiry")) };
  },
);

/** `lncli wallet releaseoutput` */
export const runReleaseOutput = callAndPrint(
  () => methods.ReleaseOutput,
  (call) => {
    const { length } = call.args;
    if (length === 0 && call.flags.count === 0) return call.showHelp();
    if (length > 1) throw new LncliError(lncliTexts.extraArguments(length));
    if (length > 0 && call.flags.isSet("outpoint")) throw new LncliError(lncliTexts.outpointTwice);
    const text = requireArguments(call, "outpoint").outpoint;
    const outpoint = parseOutpoint(text, errorParsing("outpoint"));
    const id = parseHex(call.flags.string("lockid"), errorParsing("lockid"));
    return { outpoint, id: id.length > 0 ? id : internalLockId };
  },
);

/** `lncli wallet listleases` */
export const runListLeases = callAndFormat(
  methods.ListLeases,
  () => ({}),
  ({ locked_utxos }) => locked_utxos.map(formatLease),
);

/** Converts a lease to the object that lncli prints. */
export function formatLease({ id, outpoint, expiration, pk_script, value }: walletrpc.UtxoLease) {
  return {
    id: id.toString("hex"),
    outpoint: formatOutpoint(outpoint),
    expiration: Number(expiration),
    pk_script: pk_script.toString("base64") || null,
    value: Number(value),
  };
}
