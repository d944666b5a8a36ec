import type {
  Channel,
  ChannelChange,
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
/** How many unanswered repeats are kept. Further ones are not offered. */
const maxRepeats = 10_000;
const onionBytes = 1366;
const failureCodes = [
  "TEMPORARY_CHANNEL_FAILURE",
  "INVALID_ONION_HMAC",
  "INVALID_ONION_KEY",
  "INVALID_ONION_VERSION",
] as const;

const toCircuitKey = (channelId: string, htlcId: number | string) => `${channelId}:${htlcId}`;
const getCircuitKey = (forward: HeldForward) => toCircuitKey(forward.channelId, forward.htlcIndex);

/** The dependencies of an `HtlcInterceptor`. */
export interface HtlcInterceptorDeps {
  readonly identity: string;
  readonly ledger: Ledger | undefined;
  readonly config: PaymentConfig;
  /** How many blocks before its expiry a held HTLC is failed. */
  readonly rejectDelta: number;
  /** Whether a resumed forward is offered again when its incoming link restarts, as in older releases. */
  readonly repeatsForwards: boolean;
  /** Aborts when the node shuts down. Held HTLCs then wait for the next leader. */
  readonly signal: AbortSignal;
}

/**
 * Lets one client of Router.HtlcInterceptor decide on each forward. Mirrors: lnd
 * htlcswitch.InterceptableSwitch.
 *
 * A forward that is still pending is offered again when a force close of its incoming channel is
 * final.
 */
export class HtlcInterceptor implements Forwarder {
  readonly rejectsForwards: boolean;
  readonly allowsCircularRoutes: boolean;
  readonly #deps: HtlcInterceptorDeps;
  readonly #client = new ClientSlot<InterceptRequest>();
  /** The unanswered repeats by circuit key. As in lnd, one stays even if its HTLC is resolved. */
  readonly #repeats = new Map<string, HeldForward>();

  constructor(deps: HtlcInterceptorDeps) {
    this.#deps = deps;
    this.rejectsForwards = deps.config.rejectsForwards;
    this.allowsCircularRoutes = deps.config.allowsCircularRoutes;
  }

  /** The forwards that wait for an answer, and whose channels can still carry it. */
  get #heldForwards(): readonly HeldForward[] {
    const held = this.#deps.ledger?.payments.heldAt(this.#deps.identity) ?? [];
    return [...held, ...this.#repeats.values()].filter((forward) => !this.#isOnChain(forward));
  }

  /** The pending forwards that only a preimage can still claim. */
  get #onChainForwards(): readonly HeldForward[] {
    const { ledger, identity } = this.#deps;
    if (ledger === undefined) return [];
    const pending = [
      ...ledger.payments.heldAt(identity),
      ...ledger.payments.splits.listForwarded(identity),
    ];
    return pending.filter((forward) => this.#isOnChain(forward));
  }

  intercept(forward: HeldForward): ReturnType<Forwarder["intercept"]> {
    if (!this.#client.isConnected) {
      return this.#deps.config.requiresInterceptor ? "TEMPORARY_CHANNEL_FAILURE" : "resume";
    }
    if (this.#expiresTooSoon(forward)) return "EXPIRY_TOO_SOON";
    this.#offer(forward);
    return "hold";
  }

  /** Offers the pending forwards of a channel again, if it has become active or has closed. */
  onChannelChange(change: ChannelChange, channel: Channel): void {
    const { config, ledger, identity } = this.#deps;
    if (!this.#client.isConnected && !config.requiresInterceptor) return;
    const isIncoming = ({ channelId }: HeldForward) => channelId === channel.id;
    if (change === "CLOSED_CHANNEL") {
      for (const forward of this.#onChainForwards.filter(isIncoming)) {
        this.#repeats.delete(getCircuitKey(forward));
        this.#offer(forward);
      }
    } else if (change === "ACTIVE_CHANNEL" && this.#deps.repeatsForwards) {
      const forwarded = ledger?.payments.splits.listForwarded(identity) ?? [];
      for (const forward of forwarded.filter(isIncoming)) this.#repeat(forward);
    }
  }

  /** Serves a client, starting with the HTLCs that are already held. */
  serve(
    responses: AsyncIterable<InterceptResponse>,
    signal: AbortSignal,
  ): AsyncIterable<InterceptRequest> {
    return this.#client.serve(responses, signal, {
      createBusyError: () => new LndError("interceptorExists"),
      onConnect: () => {
        for (const forward of [...this.#heldForwards, ...this.#onChainForwards])
          this.#offer(forward);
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
    const { config, signal } = this.#deps;
    if (config.requiresInterceptor || this.#client.isConnected || signal.aborted) return;
    for (const forward of this.#heldForwards) this.#resume(forward);
  }

  /** Fails the held HTLCs that have reached their `auto_fail_height`. */
  failExpiring(height: number): void {
    for (const forward of this.#heldForwards) {
      if (forward.timeLock - this.#deps.rejectDelta > height) continue;
      this.#takeBack(forward)?.fail(forward, "TEMPORARY_CHANNEL_FAILURE");
    }
  }

  #repeat(forward: HeldForward): void {
    const key = getCircuitKey(forward);
    if (this.#expiresTooSoon(forward)) this.#takeBack(forward)?.fail(forward, "EXPIRY_TOO_SOON");
    else if (!this.#repeats.has(key) && this.#repeats.size < maxRepeats) {
      this.#repeats.set(key, forward);
      this.#offer(forward);
    }
  }

  #offer(forward: HeldForward): void {
    // For an on-chain HTLC, lnd reports the last height at which the preimage can claim it.
    const margin = this.#isOnChain(forward) ? 0 : this.#deps.rejectDelta;
    this.#client.send(toRequest(forward, forward.timeLock - margin));
  }

  /** Forwards an HTLC. A repeat has been forwarded already, so lnd drops it as a duplicate. */
  #resume(forward: HeldForward, changes?: ForwardChanges): void {
    if (this.#repeats.delete(getCircuitKey(forward))) return;
    this.#deps.ledger?.payments.resume(forward, changes);
  }

  /** Prepares to settle or fail an incoming HTLC, whatever becomes of its outgoing one. */
  #takeBack(forward: HeldForward): Ledger["payments"] | undefined {
    const payments = this.#deps.ledger?.payments;
    this.#repeats.delete(getCircuitKey(forward));
    payments?.splits.split(forward);
    return payments;
  }

  #expiresTooSoon({ timeLock }: HeldForward): boolean {
    const { ledger, rejectDelta } = this.#deps;
    return timeLock < (ledger?.chain.tip.height ?? 0) + rejectDelta + interceptMargin;
  }

  /**
   * Whether an HTLC is an output of a confirmed force close that this node has not yet resolved.
   */
  #isOnChain({ channelId, htlcIndex }: HeldForward): boolean {
    const { ledger, identity } = this.#deps;
    const channel = ledger?.channelOf(channelId);
    return (channel?.closing?.contracts ?? []).some(
      ({ owner, type, state, htlcPosition = -1 }) =>
        owner === identity &&
        type === "INCOMING_HTLC" &&
        state === "contested" &&
        channel?.htlcs[htlcPosition]?.index === htlcIndex,
    );
  }

  #resolve(response: InterceptResponse): void {
    const { incoming_circuit_key: key, action } = response;
    if (key === null) throw new LndError("circuitKeyMissing");
    const isNamed = (forward: HeldForward) =>
      getCircuitKey(forward) === toCircuitKey(key.chan_id, key.htlc_id);
    const held = this.#heldForwards.find(isNamed) ?? this.#onChainForwards.find(isNamed);
    if (held === undefined)
      throw new LndError("unknownForward", formatChannelId(BigInt(key.chan_id)), key.htlc_id);
    if (action === "RESUME" || action === "RESUME_MODIFIED") {
      const changes = action === "RESUME" ? {} : readChanges(response);
      if (this.#isOnChain(held)) throw new LndError("cannotResumeOnChain");
      this.#resume(held, changes);
    } else if (action === "FAIL") {
      const code = readFailureCode(response);
      if (this.#isOnChain(held)) throw new LndError("cannotFailOnChain");
      this.#takeBack(held)?.fail(held, code);
    } else if (action === "SETTLE") {
      const preimage = verifyPreimage(response, held);
      this.#takeBack(held)?.settle(held, preimage);
    } else throw new LndError("unknownResolveAction", action);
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

function toRequest(forward: HeldForward, autoFailHeight: number): InterceptRequest {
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
    auto_fail_height: autoFailHeight,
    in_wire_custom_records: toRpcRecords({ ...accountableRecord, ...forward.wireRecords }),
  };
}
