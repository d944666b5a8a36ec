import type {
  ForwardChanges,
  Forwarder,
  HeldForward,
  Ledger,
  WireFailure,
} from "@leaderlab/ledger";
import { LndError, type PaymentConfig } from "@leaderlab/lnd-node";
import type { routerrpc } from "@leaderlab/proto/lnd";
import { hashOfHex } from "../htlc/amp.ts";
import { accountableRecord, bytesByType, readRecords } from "../htlc/custom-records.ts";
import { readPreimage } from "../invoices/draft-invoice.ts";
import { rejectDelta } from "../invoices/htlc-sets.ts";
import { ClientSlot } from "../streams/client-slot.ts";

type Question = routerrpc.ForwardHtlcInterceptRequestInput;
type Answer = routerrpc.ForwardHtlcInterceptResponse;

/** An HTLC that expires in fewer blocks is not offered to the client. */
const interceptDelta = rejectDelta + 3;
const onionBytes = 1366;
const failureCodes = [
  "TEMPORARY_CHANNEL_FAILURE",
  "INVALID_ONION_HMAC",
  "INVALID_ONION_KEY",
  "INVALID_ONION_VERSION",
] as const;

/** What an interceptor needs. */
export interface HtlcInterceptorParts {
  readonly identity: string;
  readonly ledger: Ledger | undefined;
  readonly config: PaymentConfig;
  /** Aborts when the node must stop: held HTLCs then wait for its successor. */
  readonly signal: AbortSignal;
}

/** Lets one client of Router.HtlcInterceptor decide about each forward. Mirrors: lnd htlcswitch.InterceptableSwitch. */
export class HtlcInterceptor implements Forwarder {
  readonly rejectsForwards: boolean;
  readonly allowsCircularRoutes: boolean;
  readonly #parts: HtlcInterceptorParts;
  readonly #client = new ClientSlot<Question>();

  constructor(parts: HtlcInterceptorParts) {
    this.#parts = parts;
    this.rejectsForwards = parts.config.rejectsForwards;
    this.allowsCircularRoutes = parts.config.allowsCircularRoutes;
  }

  get #held(): readonly HeldForward[] {
    return this.#parts.ledger?.payments.heldAt(this.#parts.identity) ?? [];
  }

  intercept(forward: HeldForward): ReturnType<Forwarder["intercept"]> {
    const { config, ledger } = this.#parts;
    if (!this.#client.isTaken) {
      return config.requiresInterceptor ? "TEMPORARY_CHANNEL_FAILURE" : "resume";
    }
    if (forward.timeLock < (ledger?.chain.tip.height ?? 0) + interceptDelta)
      return "EXPIRY_TOO_SOON";
    this.#client.send(describeForward(forward));
    return "hold";
  }

  /** Serves a client, beginning with the HTLCs that are already held. */
  serve(answers: AsyncIterable<Answer>, signal: AbortSignal): AsyncIterable<Question> {
    return this.#client.serve(answers, signal, {
      whenTaken: () => new LndError("interceptorExists"),
      onJoin: () => {
        for (const forward of this.#held) this.#client.send(describeForward(forward));
      },
      onAnswer: (answer) => this.#resolve(answer),
      onLeave: () => this.release(),
    });
  }

  /** Forwards what was held for a client that has left, unless `--requireinterceptor` keeps it for the next one. */
  release(): void {
    const { config, ledger, signal } = this.#parts;
    if (config.requiresInterceptor || signal.aborted) return;
    for (const forward of this.#held) ledger?.payments.resume(forward);
  }

  /** Fails the held HTLCs that have reached their `auto_fail_height`. */
  failExpiring(height: number): void {
    for (const forward of this.#held) {
      if (forward.timeLock - rejectDelta > height) continue;
      this.#parts.ledger?.payments.fail(forward, "TEMPORARY_CHANNEL_FAILURE");
    }
  }

  #resolve(answer: Answer): void {
    const { incoming_circuit_key: key, action } = answer;
    if (key === null) throw new LndError("circuitKeyMissing");
    const payments = this.#parts.ledger?.payments;
    const held = this.#held.find(
      ({ channelId, htlcIndex }) => channelId === key.chan_id && String(htlcIndex) === key.htlc_id,
    );
    if (!payments || !held)
      throw new LndError("unknownForward", channelText(BigInt(key.chan_id)), key.htlc_id);
    if (action === "RESUME") payments.resume(held);
    else if (action === "RESUME_MODIFIED") payments.resume(held, changesOf(answer));
    else if (action === "FAIL") payments.fail(held, failureOf(answer));
    else if (action === "SETTLE") payments.settle(held, preimageOf(answer, held));
    else throw new LndError("unknownResolveAction", action);
  }
}

/** Block, transaction and output, as in lnd's errors. */
function channelText(id: bigint): string {
  return [id >> 40n, (id >> 16n) & 0xffffffn, id & 0xffffn].join(":");
}

function changesOf(answer: Answer): ForwardChanges {
  return {
    incomingMsat: BigInt(answer.in_amount_msat) || undefined,
    outgoingMsat: BigInt(answer.out_amount_msat) || undefined,
    wireRecords: readRecords(answer.out_wire_custom_records, "interceptorRecordType"),
  };
}

function failureOf({ failure_code }: Answer): WireFailure {
  if (failure_code === "RESERVED") return "TEMPORARY_CHANNEL_FAILURE";
  const code = failureCodes.find((one) => one === failure_code);
  if (code === undefined) throw new LndError("unsupportedFailureCode", failure_code);
  return code;
}

function preimageOf(answer: Answer, { hash }: HeldForward): string {
  if (answer.preimage.length === 0) throw new LndError("preimageMissing");
  const preimage = readPreimage(answer.preimage).toString("hex");
  if (hashOfHex(preimage) !== hash) throw new LndError("preimageMismatch");
  return preimage;
}

function describeForward(forward: HeldForward): Question {
  const { hop, timeLock } = forward;
  return {
    incoming_circuit_key: { chan_id: forward.channelId, htlc_id: forward.htlcIndex },
    incoming_amount_msat: String(forward.amountMsat),
    incoming_expiry: timeLock,
    payment_hash: Buffer.from(forward.hash, "hex"),
    outgoing_requested_chan_id: forward.nextChannel,
    outgoing_amount_msat: String(hop.forwardMsat),
    outgoing_expiry: hop.expiry,
    custom_records: bytesByType(hop.records ?? {}),
    // Onions are not simulated: only the size is right.
    onion_blob: Buffer.alloc(onionBytes),
    auto_fail_height: timeLock - rejectDelta,
    in_wire_custom_records: bytesByType({ ...accountableRecord, ...forward.wireRecords }),
  };
}
