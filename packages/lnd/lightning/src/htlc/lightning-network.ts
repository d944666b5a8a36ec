import type { Clock } from "@leaderlab/clock";
import type { Channel, Ledger } from "@leaderlab/ledger";
import { DeliveryTracker } from "../deliveries/delivery-tracker.ts";
import { Collections } from "./collections.ts";
import type { DialHold } from "./dial-hold.ts";
import type { IncomingPayment, PaymentOutcome } from "./incoming-payment.ts";
import type { NodeActivity } from "./node-activity.ts";
import { PaymentFailures } from "./payment-failures.ts";
import type { FailureReason } from "./payment-record.ts";

/**
 * The reply to a payer: the payee's own result, `failed` if the HTLC failed en route, or `lost` if
 * the payee went offline before replying. A lost HTLC stays in flight and must be sent again.
 */
export type Reply =
  | PaymentOutcome
  | { readonly outcome: "failed"; readonly reason: FailureReason }
  | { readonly outcome: "lost" };

/**
 * Delivers an HTLC to a node and resolves with its reply. Rejects only with the signal's reason.
 */
export type ReceivePayment = (payment: IncomingPayment, signal: AbortSignal) => Promise<Reply>;

/** A read-only view of the chain and channels, backed by a ledger or by real nodes. */
export interface ChannelGraph {
  readonly chain: { readonly tip: { readonly height: number; readonly hash: string } };
  readonly channels: readonly Channel[];
  /** The nodes that each node is connected to. */
  readonly peers: { of(identity: string): readonly string[] };
  channelsOf(identity: string): readonly Channel[];
  channelAt(point: string): Channel | undefined;
  isOnline(identity: string): boolean;
}

/** Carries payments between nodes. */
export interface LightningNetwork {
  /** The chain and channels that the nodes share, if any. */
  readonly ledger?: Ledger | undefined;
  /** @internal The ledger, or else what real nodes report. */
  readonly graph?: ChannelGraph | undefined;
  /**
   * Whether every node can pay every other one, with any amount and no fee, until the network has a
   * channel. Otherwise a payment needs a channel, as in lnd.
   */
  readonly directPayments: boolean;
  /**
   * Whether every node replays paid invoices in the order of creation, as native SQL does.
   * @internal
   */
  readonly replaysByCreation?: boolean | undefined;
  /** Lets a test fail the next payment that a node in this process sends. */
  readonly failures: PaymentFailures;
  /**
   * Decides when a node collects a payment whose preimage it has released.
   * @internal
   */
  readonly collections: Collections;
  /**
   * Pending holds by hex public key. The next process to start with that key consumes its hold.
   * @internal
   */
  readonly dialHolds?: Map<string, DialHold> | undefined;
  /** If set, each node keeps its recent invoices and payments here, under its hex public key. */
  readonly activity?: Map<string, NodeActivity> | undefined;
  /**
   * Records what the nodes have sent to their apps.
   * @internal
   */
  readonly deliveries?: DeliveryTracker | undefined;
  /**
   * Writes the ledger's changes to disk, if the lab is persistent. Await it before acknowledging a
   * request. Returns undefined if nothing is unsaved, and rejects if the write fails.
   */
  save?(): Promise<void> | undefined;
  /**
   * Waits while an HTLC of a node with `--sim.lag` travels to its payee. Rejects with the signal's
   * reason. Default: HTLCs arrive at once.
   * @internal
   */
  readonly waitInTransit?: ((delayMs: number, signal: AbortSignal) => Promise<void>) | undefined;
  /**
   * Resolves when all nodes of a persistent lab are back. Until then no node resumes its payments,
   * because they would fail at nodes that merely start a moment later.
   */
  readonly restored?: Promise<void>;
  /**
   * Registers a node under its hex public key, and resolves with a function that removes it. A
   * later node with the same key replaces it. Rejects if the network cannot be joined.
   */
  join(identity: string, receive: ReceivePayment): Promise<() => void>;
  /** Looks up a node by public key. Resolves with undefined if it is not online. */
  find(identity: string): Promise<ReceivePayment | undefined>;
}

/** Whether the nodes of a network currently pay each other without channels. */
export function allowsDirectPayments({ ledger, directPayments }: LightningNetwork): boolean {
  return directPayments && !ledger?.channels.length;
}

/**
 * Creates an empty in-process network. With a `ledger`, it has a chain, and a payment needs a
 * channel. Without one, its nodes pay each other directly, like those of `--lightning-network`.
 *
 * @example
 * const lightning = createLightningNetwork();
 * const [alice, bob] = await Promise.all([startLnd({ lightning }), startLnd({ lightning })]);
 */
export function createLightningNetwork({
  ledger,
}: {
  readonly ledger?: Ledger;
} = {}): LightningNetwork {
  const nodes = new Map<string, ReceivePayment>();
  return {
    ledger,
    graph: ledger,
    directPayments: ledger === undefined,
    failures: new PaymentFailures(ledger),
    collections: new Collections(ledger?.released.kept),
    dialHolds: new Map(),
    deliveries: new DeliveryTracker(),
    async join(identity, receive) {
      nodes.set(identity, receive);
      return () => {
        // Another node may have taken over this identity in the meantime.
        if (nodes.get(identity) === receive) nodes.delete(identity);
      };
    },
    find: async (identity) => nodes.get(identity),
  };
}

/**
 * Creates an empty network with a regtest chain, whose blocks are timestamped by `clock`. The
 * ledger's code is loaded lazily. Rejects with a `LedgerError` if `height` is out of range.
 *
 * @example
 * // Like a new bitcoind after its first block: the next 148 blocks pay 50 BTC each.
 * const lightning = await createChainNetwork(createRealClock(), { height: 1 });
 */
export async function createChainNetwork(
  clock: Pick<Clock, "unixNow">,
  {
    height,
  }: {
    /** The initial height. The rewards of these blocks fund the faucet. Default 100. */
    readonly height?: number;
  } = {},
): Promise<LightningNetwork & { readonly ledger: Ledger }> {
  const { Ledger } = await import("@leaderlab/ledger");
  const ledger = new Ledger(() => clock.unixNow(), [], height);
  return { ...createLightningNetwork({ ledger }), ledger };
}
