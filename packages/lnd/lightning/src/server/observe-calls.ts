/** Reads from the app's calls which invoices and payments are its own, and what it is sent. */
import { isAppCall, LndError, type NodeContext } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Call, Interceptor } from "@leaderlab/rpc";
import type { DeliveryLog } from "../deliveries/delivery-log.ts";
import {
  finalProgress,
  heldProgress,
  type ItemKind,
  isRefusal,
  lostProgress,
} from "../deliveries/tracked-item.ts";
import { sha256Hex } from "../htlc/amp.ts";
import { maxRequestLength } from "../payment-request/payment-request.ts";
import { peekPaymentHash } from "../payment-request/request-fields.ts";
import { observeDeposits } from "./observe-deposits.ts";
import { readStateUpdates, type StateUpdate } from "./state-updates.ts";

/** The fields with which the observed requests and responses name an invoice or a payment. */
interface Message {
  readonly hash?: Uint8Array;
  readonly r_hash?: Uint8Array;
  readonly r_hash_str?: string;
  readonly preimage?: Uint8Array;
  readonly payment_hash?: Uint8Array | string;
  readonly payment_hash_string?: string;
  readonly payment_request?: string;
  readonly settle_index?: string | number;
}

/** Records that a reply contains a state. Without `progress`, it is the current one. */
type NoteState = (kind: ItemKind, hash: string, progress?: number) => void;

interface MethodRule {
  readonly kind: ItemKind;
  /**
   * `create` and `send` make an item the app's own, `read` is a lookup or a list, `follow` is a
   * subscription, and `other` only reveals a state.
   */
  readonly role: "create" | "send" | "read" | "follow" | "other";
  /** Returns the hash that a request is about. */
  readonly getHash?: (request: Message) => string;
  /** Returns the hash of the item that a response makes the app's own, even if it never arrives. */
  readonly getClaim?: (response: Message, hash: string) => string;
  /** Records a state that a response only implies. `hash` is that of the request. */
  readonly onResponse?: (note: NoteState, response: never, hash: string) => void;
}

const toHex = (bytes: Uint8Array | string = "") =>
  typeof bytes === "string" ? bytes : Buffer.from(bytes).toString("hex");

function readPaymentHash({ payment_request, payment_hash, payment_hash_string }: Message): string {
  if (!payment_request) return toHex(payment_hash) || (payment_hash_string ?? "").toLowerCase();
  // This runs before the macaroon is checked, and the handler refuses a longer request anyway.
  if (payment_request.length > maxRequestLength) return "";
  try {
    return toHex(peekPaymentHash(payment_request.toLowerCase()));
  } catch {
    // The handler refuses this request.
    return "";
  }
}

/** Maps an update to a `sentProgress` value, or to undefined if it is not held or final. */
function getProgress({ state, ampSettleIndex, isUncollected }: StateUpdate): number | undefined {
  if (state === "SETTLED" && ampSettleIndex !== undefined) return heldProgress + ampSettleIndex;
  if (state === "ACCEPTED" || isUncollected) return heldProgress;
  if (state === "CANCELED") return lostProgress;
  return /^(SETTLED|SUCCEEDED|FAILED)$/.test(state) ? finalProgress : undefined;
}

const readInvoice: MethodRule = { kind: "invoice", role: "read" };
const followPayments: MethodRule = { kind: "payment", role: "follow" };
/** These calls respond with the outcome of their payment, but not always with its hash. */
const sendAndWait: MethodRule = {
  kind: "payment",
  role: "send",
  getHash: readPaymentHash,
  onResponse: (note, response: Message, hash) =>
    note("payment", toHex(response.payment_hash) || hash),
};
const resolveInvoice = (getHash: (request: Message) => string): MethodRule => ({
  kind: "invoice",
  role: "other",
  getHash,
  onResponse: (note, _response, hash) => note("invoice", hash, finalProgress),
});

/** The methods that can tell an app the state of an invoice or a payment, by name. */
const rules: Readonly<Record<string, MethodRule>> = {
  AddInvoice: {
    kind: "invoice",
    role: "create",
    getClaim: ({ r_hash }) => toHex(r_hash),
  },
  AddHoldInvoice: {
    kind: "invoice",
    role: "create",
    getHash: ({ hash }) => toHex(hash),
    getClaim: (_response, hash) => hash,
  },
  LookupInvoice: {
    ...readInvoice,
    getHash: ({ r_hash, r_hash_str }) => r_hash_str?.toLowerCase() || toHex(r_hash),
  },
  LookupInvoiceV2: { ...readInvoice, getHash: ({ payment_hash }) => toHex(payment_hash) },
  ListInvoices: readInvoice,
  SubscribeInvoices: { ...readInvoice, role: "follow" },
  SubscribeSingleInvoice: {
    ...readInvoice,
    role: "follow",
    getHash: ({ r_hash }) => toHex(r_hash),
  },
  SettleInvoice: resolveInvoice(({ preimage }) => sha256Hex(toHex(preimage))),
  CancelInvoice: resolveInvoice(({ payment_hash }) => toHex(payment_hash)),
  SendPaymentV2: {
    kind: "payment",
    role: "send",
    getHash: readPaymentHash,
    // An AMP payment gets its hash only when it starts.
    getClaim: ({ payment_hash }) => toHex(payment_hash),
  },
  SendPayment: sendAndWait,
  SendPaymentSync: sendAndWait,
  SendToRoute: sendAndWait,
  SendToRouteSync: sendAndWait,
  SendToRouteV2: sendAndWait,
  TrackPayment: { ...sendAndWait, role: "follow" },
  TrackPaymentV2: { ...followPayments, getHash: readPaymentHash },
  TrackPayments: followPayments,
  ListPayments: { kind: "payment", role: "read" },
  SubscribeHtlcEvents: {
    kind: "payment",
    role: "other",
    onResponse(note, { event_type, settle_event }: lnd.routerrpc.HtlcEventInput) {
      const isOwnPayment = event_type === "SEND" || event_type === "RECEIVE";
      if (!settle_event || !isOwnPayment) return;
      const hash = sha256Hex(toHex(settle_event.preimage));
      note(event_type === "SEND" ? "payment" : "invoice", hash, finalProgress);
    },
  },
};

/** The errors that tell an app the final state of the item that it asked about. */
const finalStateErrors = (["alreadyPaid", "invoiceSettled", "invoiceCanceled"] as const).map(
  (reason) => new LndError(reason).message,
);

/**
 * Returns the interceptor for a call to a node, or undefined if the call tells the app nothing.
 * `getLog` returns undefined until the wallet is open. A held call can arrive before then and still
 * be served. If `sim.rpc-delay` holds it, only its responses are recorded.
 */
export function observeCall(
  call: Call,
  getLog: () => DeliveryLog | undefined,
  context: { readonly node: string; readonly trackReply?: NodeContext["trackReply"] },
): Interceptor | undefined {
  const { name: method, kind: callKind } = call.method;
  const rule = rules[method];
  if (!isAppCall(call)) return undefined;
  const { node, trackReply = (_peer, onSent) => onSent() } = context;
  const afterReply = (onSent: (() => void) | undefined) => {
    if (onSent && !call.signal.aborted) trackReply(call.peer, onSent);
  };
  if (method === "CreateOffer") getLog()?.spontaneous.noteOffer();
  if (rule === undefined) return observeDeposits(method, () => getLog()?.deposits, afterReply);
  const { kind, role, getHash, getClaim, onResponse } = rule;
  const note: NoteState = (...state) => afterReply(getLog()?.noteReply(...state));
  let hash: string | undefined;
  let noteEnd: ReturnType<DeliveryLog["noteStream"]> | undefined;
  return {
    request(message) {
      const request = message as Message;
      hash = getHash?.(request);
      if (role === "send" && hash) getLog()?.claim(kind, hash);
      if (role === "read") getLog()?.noteRead(kind, hash);
      if (callKind === "serverStream" && role !== "other") {
        const settleIndex = Number(request.settle_index ?? 0);
        noteEnd = getLog()?.noteStream({ kind, method, node, settleIndex }, hash);
      }
      return "pass";
    },
    response(message) {
      if (getClaim) getLog()?.claim(kind, getClaim(message as Message, hash ?? ""));
      for (const update of readStateUpdates(method, message)) {
        const progress = getProgress(update);
        if (progress === undefined) continue;
        if (update.isSpontaneous) getLog()?.noteSpontaneous(update.hash);
        note(kind, update.hash, progress);
      }
      onResponse?.(note, message as never, hash ?? "");
      return "pass";
    },
    end(error) {
      // The SQL store puts its own words before the message.
      const isFinal = finalStateErrors.some((text) => error?.message.endsWith(text));
      if (hash && isFinal) note(kind, hash, finalProgress);
      if (role === "send" && hash && error && isRefusal(error.code, error.message))
        getLog()?.release(hash);
      noteEnd?.(error?.code ?? "OK", error?.message ?? "");
    },
  };
}
