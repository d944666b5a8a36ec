import type {
  ForwardChanges,
  Forwarder,
  HeldForward,
  Ledger,
  WireFailure,
} from "@leaderlab/ledger";
import { LndError, type PaymentConfig } from "@leaderlab/lnd-node";
import type { routerrpc } from "@leaderlab/proto/lnd";
import { sha256Hex } from "../htlc/amp.ts";
import { accountableRecord, readRecords, toRpcRecords } from "../htlc/custom-records.ts";
import { readPreimage } from "../invoices/draft-invoice.ts";
import { ClientSlot } from "../streams/client-slot.ts";

type InterceptRequest = routerrpc.ForwardHtlcInterceptRequestInput;
type InterceptResponse = routerrpc.ForwardHtlcInterceptResponse;

/** An HTLC with fewer blocks than this left before its rejection is not sent to the client. */
const interceptMargin = 3;
const onionBytes = 1366;
const failureCodes = [
  "TEMPORARY_CHANNEL_FAILURE",
  "INVALID_ONION_HMAC",
  "INVALID_ONION_KEY",
  "INVALID_ONION_VERSION",
] as const;

/** The dependencies of an `HtlcInterceptor`. */
export interface HtlcInterceptorDeps {
  readonly identity: string;
  readonly ledger: Ledger | undefined;
  readonly config: PaymentConfig;
  /** How many blocks before its expiry a held HTLC is failed. */
  readonly rejectDelta: number;
  /** Aborts when the node shuts down. Held HTLCs then wait for the next leader. */
  readonly signal: AbortSignal;
}

/**
 * Lets one client of Router.HtlcInterceptor decide on each forward. Mirrors: lnd
 * htlcswitch.InterceptableSwitch.
 */
export class HtlcInterceptor implements Forwarder {
  readonly rejectsForwards: boolean;
  readonly allowsCircularRoutes: boolean;
  readonly #deps: HtlcInterceptorDeps;
  readonly #client = new ClientSlot<InterceptRequest>();

  constructor(deps: HtlcInterceptorDeps) {
    this.#deps = deps;
    this.rejectsForwards = deps.config.rejectsForwards;
    this.allowsCircularRoutes = deps.config.allowsCircularRoutes;
  }

  get #heldForwards(): readonly HeldForward[] {
    return this.#deps.ledger?.payments.heldAt(this.#deps.identity) ?? [];
  }

  intercept(forward: HeldForward): ReturnType<Forwarder["intercept"]> {
    const { config, ledger } = this.#deps;
    if (!this.#client.isConnected) {
      return config.requiresInterceptor ? "TEMPORARY_CHANNEL_FAILURE" : "resume";
    }
    if (
      forward.timeLock <
      (ledger?.chain.tip.height ?? 0) + this.#deps.rejectDelta + interceptMargin
    )
      return "EXPIRY_TOO_SOON";
    this.#client.send(describeForward(forward, this.#deps));
    return "hold";
  }

  /** Serves a client, starting with the HTLCs that are already held. */
  serve(
    responses: AsyncIterable<InterceptResponse>,
    signal: AbortSignal,
  ): AsyncIterable<InterceptRequest> {
    return this.#client.serve(responses, signal, {
      createBusyError: () => new LndError("interceptorExists"),
      onConnect: () => {
        for (const forward of this.#heldForwards)
          this.#client.send(describeForward(forward, this.#deps));
      },
      onResponse: (response) => this.#resolve(response),
      onDisconnect: () => this.release(),
    });
  }

  /**
   * Resumes the HTLCs that were held for a client that has disconnected. With
   * `--requireinterceptor`, they stay held for the next client.
   */
  release(): void {
    const { config, ledger, signal } = this.#deps;
    if (config.requiresInterceptor || this.#client.isConnected || signal.aborted) return;
    for (const forward of this.#heldForwards) ledger?.payments.resume(forward);
  }

  /** Fails the held HTLCs that have reached their `auto_fail_height`. */
  failExpiring(height: number): void {
    for (const forward of this.#heldForwards) {
      if (forward.timeLock - this.#deps.rejectDelta > height) continue;
      this.#deps.ledger?.payments.fail(forward, "TEMPORARY_CHANNEL_FAILURE");
    }
  }

  #resolve(response: InterceptResponse): void {
    const { incoming_circuit_key: key, action } = response;
    if (key === null) throw new LndError("circuitKeyMissing");
    const payments = this.#deps.ledger?.payments;
    const held = this.#heldForwards.find(
      ({ channelId, htlcIndex }) => channelId === key.chan_id && String(htlcIndex) === key.htlc_id,
    );
    if (!payments || !held)
      throw new LndError("unknownForward", formatChannelId(BigInt(key.chan_id)), key.htlc_id);
    if (action === "RESUME") payments.resume(held);
    else if (action === "RESUME_MODIFIED") payments.resume(held, readChanges(response));
    else if (action === "FAIL") payments.fail(held, readFailureCode(response));
    else if (action === "SETTLE") payments.settle(held, verifyPreimage(response, held));
    else throw new LndError("unknownResolveAction", action);
  }
}

/** Formats a short channel id as `BLOCK:TX:OUTPUT`, as in lnd's errors. */
function formatChannelId(id: bigint): string {
  return [id >> 40n, (id >> 16n) & 0xffffffn, id & 0xffffn].join(":");
}

function readChanges(response: InterceptResponse): ForwardChanges {
  return {
    incomingMsat: BigInt(response.in_amount_msat) || undefined,
    outgoingMsat: BigInt(response.out_amount_msat) || undefined,
    wireRecords: readRecords(response.out_wire_custom_records, "interceptorRecordType"),
  };
}

function readFailureCode({ failure_code }: InterceptResponse): WireFailure {
  if (failure_code === "RESERVED") return "TEMPORARY_CHANNEL_FAILURE";
  const code = failureCodes.find((code) => code === failure_code);
  if (code === undefined) throw new LndError("unsupportedFailureCode", failure_code);
  return code;
}

function verifyPreimage(response: InterceptResponse, { hash }: HeldForward): string {
  if (response.preimage.length === 0) throw new LndError("preimageMissing");
  const preimage = readPreimage(response.preimage).toString("hex");
  if (sha256Hex(preimage) !== hash) throw new LndError("preimageMismatch");
  return preimage;
}

function describeForward(
  forward: HeldForward,
  { rejectDelta }: HtlcInterceptorDeps,
): InterceptRequest {
  const { hop, timeLock } = forward;
  return {
    incoming_circuit_key: { chan_id: forward.channelId, htlc_id: forward.htlcIndex },
    incoming_amount_msat: String(forward.amountMsat),
    incoming_expiry: timeLock,
    payment_hash: Buffer.from(forward.hash, "hex"),
    outgoing_requested_chan_id: forward.nextChannel,
    outgoing_amount_msat: String(hop.forwardMsat),
    outgoing_expiry: hop.expiry,
    custom_records: toRpcRecords(hop.records ?? {}),
    // Onions are not simulated, so only the size is right.
    onion_blob: Buffer.alloc(onionBytes),
    auto_fail_height: timeLock - rejectDelta,
    in_wire_custom_records: toRpcRecords({ ...accountableRecord, ...forward.wireRecords }),
  };
}
