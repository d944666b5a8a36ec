import type { ChannelAcceptance, ChannelProposal } from "../channels/channel-terms.ts";
import type { SweepWallet } from "../contracts/sweeper.ts";
import type { Forwarder } from "../htlcs/htlc-progress.ts";
import type { LedgerEvent } from "./events.ts";

/** A node as the rest of the network sees it. */
export interface LedgerNode {
  /** Its hex-encoded public key. */
  readonly identity: string;
  readonly alias: string;
  readonly color: string;
  /** The feature bits of its announcement. */
  readonly features?: readonly number[];
  /** Its peer address, such as `127.0.0.1:9735`. */
  readonly address: string;
  /** The ports at which it accepts peers. Default: the port of `address`. */
  readonly ports?: readonly number[];
  /** The hex-encoded script that receives its share of closed channels. Read on each use. */
  readonly payoutScript: string;
  /** Its wallet, which signs fee bumps and pays the fees of second-level HTLC transactions. */
  readonly wallet?: SweepWallet;
  /** The addresses that it announces. */
  readonly addresses?: readonly string[];
  /** The confirmations that make its closes final. By default they grow with the capacity. */
  readonly closeConfirmations?: number | undefined;
  /** How many blocks before a settled incoming HTLC expires it force closes. Default: it never does. */
  readonly incomingBroadcastDelta?: number | undefined;
  /** Whether its peer's rbf-coop-close may pay a script that is not segwit. */
  readonly acceptsAnyRbfScript?: boolean | undefined;
  /** Whether it lists a channel as closing before the close has a transaction. */
  readonly marksClosesEarly?: boolean | undefined;
  /** Responds to a request to open a channel. Rejects if the node declines. */
  negotiate?(proposal: ChannelProposal): Promise<ChannelAcceptance>;
  /**
   * The update count of each channel, keyed by channel point, in the node's database at startup.
   */
  readonly stored?: ReadonlyMap<string, number>;
  /** Its forwarding behaviour. By default it forwards whatever its policies allow. */
  readonly forwarder?: Forwarder;
  /** Postpones the arrival of gossip, and must keep its order. By default it arrives at once. */
  readonly delayGossip?: ((deliver: () => void) => void) | undefined;
  /** Makes a lagging node apply all that it has postponed. Returns whether there was anything. */
  readonly catchUp?: (() => boolean) | undefined;
  /** @internal Set while the process is paused. Resolves when it has resumed or exited. */
  readonly frozen?: Promise<void> | undefined;
  /** @internal Whether the node starts without its peers, and calls `Ledger.reconnect` itself. */
  readonly dialsLater?: boolean;
  /** @internal Called just before another process with the same key takes over its peers. */
  onReplaced?(): void;
  /** Called synchronously in the middle of ledger updates, so it must not throw. */
  onEvent(event: LedgerEvent): void;
}
