import { LndError } from "@leaderlab/lnd-node";
import {
  type CommitmentType,
  invoices,
  lightning,
  peers,
  router,
  walletKit,
} from "@leaderlab/proto/lnd";
import { findDisallowedCharacter } from "../encoding/bolt-text.ts";
import { findRequestFault } from "../payment-request/parse-payment-request.ts";
import { type BehaviourChange, change } from "./behaviour-change.ts";
import { walletChanges } from "./wallet-changes.ts";

const ln = lightning.methods;
const { SendPaymentV2, SendToRouteV2 } = router.methods;
const maxInteger = String(Number.MAX_SAFE_INTEGER);

const isShortDelta = (delta: string | number) => Number(delta) >= 18 && Number(delta) < 24;

interface DateFilter {
  readonly creation_date_end: string;
}

const hasEndDate = ({ creation_date_end }: DateFilter) => creation_date_end !== "0";

/** Older releases compare exact times, so they leave out what was created during the last second. */
function excludeLastSecond<T extends DateFilter>(request: T): T {
  return { ...request, creation_date_end: String(BigInt(request.creation_date_end) - 1n || 1n) };
}

function rejectOneBlock(): never {
  throw new LndError("oneBlockTarget");
}

/** Older releases return plain Go errors, which gRPC reports as UNKNOWN. */
function withoutNotFound(reason: LndError["reason"]) {
  return (error: LndError) =>
    error.reason === reason ? new LndError("refusedValue", error.message) : undefined;
}

const hasDisallowedMemo = (invoice: { readonly memo: string; readonly description_hash: Buffer }) =>
  invoice.description_hash.length === 0 && findDisallowedCharacter(invoice.memo) !== undefined;

/** Returns the conditions of a row under which payment requests fail to decode for these reasons. */
function decodingChanges(id: BehaviourChange["id"], reasons: readonly LndError["reason"][]) {
  const faults = new Set<LndError["reason"] | undefined>(reasons);
  const fails = (text: string) => faults.has(findRequestFault(text));
  return [
    change(id, ln.DecodePayReq, { applies: ({ pay_req }) => fails(pay_req) }),
    change(id, SendPaymentV2, { applies: ({ payment_request }) => fails(payment_request) }),
    change(id, router.methods.EstimateRouteFee, {
      applies: ({ payment_request }) => fails(payment_request),
    }),
  ];
}

/** Returns the conditions of a row under which channels of one type are refused. */
function channelTypeChanges(id: BehaviourChange["id"], type: CommitmentType) {
  const applies = ({ commitment_type }: { readonly commitment_type: CommitmentType }) =>
    commitment_type === type;
  return [
    change(id, ln.OpenChannel, { applies }),
    change(id, ln.OpenChannelSync, { applies }),
    change(id, ln.BatchOpenChannel, { applies: ({ channels }) => channels.some(applies) }),
  ];
}

const isBlinded = ({ is_blinded }: { readonly is_blinded: boolean }) => is_blinded;

/** The conditions and hooks of the version table's rows. */
export const behaviourChanges: readonly BehaviourChange[] = [
  ...walletChanges,
  ...decodingChanges("duplicatePaymentHash", ["duplicateHash"]),
  ...decodingChanges("unambiguousInvoices", [
    "twoPaymentAddrs",
    "fixedFieldLength",
    "requestHighS",
    "ambiguousRequest",
  ]),
  ...channelTypeChanges("legacyCommitment", "LEGACY"),
  ...channelTypeChanges("anchorsRequired", "STATIC_REMOTE_KEY"),
  change("memoCharacters", ln.AddInvoice, { applies: hasDisallowedMemo }),
  change("memoCharacters", invoices.methods.AddHoldInvoice, { applies: hasDisallowedMemo }),
  change("aliasCharacters", peers.methods.UpdateNodeAnnouncement, {
    applies: ({ alias }) => findDisallowedCharacter(alias) !== undefined,
  }),
  change("freeDummyHops", ln.AddInvoice, { applies: isBlinded }),
  change("blindedFeeOverflow", ln.AddInvoice, { applies: isBlinded }),
  change("contestedForceClose", ln.CloseChannel, { applies: ({ force }) => force }),
  change("remoteSignerEntity", ln.BakeMacaroon, {
    applies: ({ permissions }) => permissions.some(({ entity }) => entity === "remotesigner"),
    error: ({ message }) =>
      message.includes("supported entities")
        ? new LndError("refusedValue", message.replace(" remotesigner ", " "))
        : undefined,
  }),
  change("deleteAllPayments", ln.DeleteAllPayments, {
    applies: (request) =>
      !request.all_payments && !request.failed_payments_only && !request.failed_htlcs_only,
    request: (request) => ({ ...request, all_payments: true }),
  }),
  change("skipTempErr", SendToRouteV2, {
    applies: ({ skip_temp_err, route }) => skip_temp_err && !route?.hops.at(-1)?.mpp_record,
    request: (request) => ({ ...request, skip_temp_err: false }),
  }),
  change("bumpFeeTarget", walletKit.methods.BumpFee, {
    applies: (request) => request.target_conf !== 0,
  }),
  change("paymentTimeout", SendPaymentV2, {
    applies: (request) => request.timeout_seconds === 0,
    request() {
      throw new LndError("timeoutUnspecified");
    },
  }),
  change("shardLimits", SendPaymentV2, {
    applies: (request) => request.max_shard_size_msat !== "0",
  }),
  change("negativeFeeLimit", SendPaymentV2, {
    applies: ({ fee_limit_sat: sat, fee_limit_msat: msat }) =>
      BigInt(sat) * BigInt(msat) === 0n && BigInt(sat) + BigInt(msat) < 0n,
    // The limit was converted to an unsigned number.
    request: (request) => ({ ...request, fee_limit_sat: "0", fee_limit_msat: maxInteger }),
  }),
  change("maxCloseFee", ln.CloseChannel, {
    applies: (request) => !request.force && request.max_fee_per_vbyte !== "0",
    request: (request) => ({ ...request, max_fee_per_vbyte: "0" }),
  }),
  change("closeWithHtlcs", ln.CloseChannel, {
    error: ({ reason }) => (reason === "closeWithHtlcs" ? new LndError("activeHtlcs") : undefined),
  }),
  change("minCltvDelta", ln.AddInvoice, {
    applies: ({ cltv_expiry }) => isShortDelta(cltv_expiry),
  }),
  change("minCltvDelta", invoices.methods.AddHoldInvoice, {
    applies: ({ cltv_expiry }) => isShortDelta(cltv_expiry),
  }),
  change("minCltvDelta", ln.UpdateChannelPolicy, {
    applies: ({ time_lock_delta }) => isShortDelta(time_lock_delta),
  }),
  change("dateFilters", ln.ListPayments, { applies: hasEndDate, request: excludeLastSecond }),
  change("dateFilters", ln.ListInvoices, { applies: hasEndDate, request: excludeLastSecond }),
  change("paymentsPageSize", ln.ListPayments, {
    applies: (request) => request.max_payments === "0",
    request: (request) => ({ ...request, max_payments: maxInteger }),
  }),
  change("noInvoicesNotFound", ln.LookupInvoice, { error: withoutNotFound("noInvoicesFound") }),
  change("edgeNotFound", ln.GetChanInfo, { error: withoutNotFound("edgeNotFound") }),
  change("oneBlockTarget", walletKit.methods.EstimateFee, {
    applies: (request) => request.conf_target === 1,
    request: rejectOneBlock,
    error: ({ reason }) =>
      reason === "confirmationTarget" ? new LndError("oneBlockTarget") : undefined,
  }),
  change("oneBlockTarget", walletKit.methods.FundPsbt, {
    applies: (request) => request.target_conf === 1,
    request: rejectOneBlock,
  }),
  change("debugLog", ln.GetDebugInfo, {
    applies: (request) => !request.include_log,
    request: (request) => ({ ...request, include_log: true }),
  }),
  change("fundMaxLimit", ln.OpenChannel, { applies: (request) => request.fund_max }),
  change("fundMaxLimit", ln.OpenChannelSync, { applies: (request) => request.fund_max }),
  change("routeBlindingBits", ln.GetInfo, {
    // GetInfo also lists the features of invoices, which required bit 8 only later.
    response: ({ features: { 8: _required, ...features } = {}, ...info }) => ({
      ...info,
      features,
    }),
  }),
  change("accountability", ln.GetInfo, {
    response({ features = {}, ...info }) {
      const renamed = features[261] && { 261: { ...features[261], name: "endorsement-x" } };
      return { ...info, features: { ...features, ...renamed } };
    },
  }),
];
