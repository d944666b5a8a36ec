import type { ChannelAcceptance, ChannelProposal } from "./channels/channel-terms.ts";
import type { LedgerEvent } from "./events.ts";
import type { Forwarder } from "./htlcs/htlc-progress.ts";

/** A node as the others know it. */
export interface LedgerNode {
  /** Its public key, in hexadecimal. */
  readonly identity: string;
  readonly alias: string;
  readonly color: string;
  /** The feature bits of its announcement. */
  readonly features?: readonly number[];
  /** Where peers reach it: `127.0.0.1:9735`. */
  readonly address: string;
  /** Where it gets its part of closed channels, in hexadecimal. */
  readonly payoutScript: string;
  /** The addresses that it announces. */
  readonly addresses?: readonly string[];
  /** Answers a node that wants to open a channel to it; rejects with the reason for a refusal. */
  negotiate?(proposal: ChannelProposal): Promise<ChannelAcceptance>;
  /** How many updates of each channel, by its point, were in the node's database when its process started. */
  readonly stored?: ReadonlyMap<string, number>;
  /** Default: it forwards whatever its policies allow. */
  readonly forwarder?: Forwarder;
  /** Called with each event while the ledger changes, so it must not throw. */
  onEvent(event: LedgerEvent): void;
}
