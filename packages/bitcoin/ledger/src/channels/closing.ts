import type { Outpoint } from "../chain/transaction.ts";

/** An output of a force close that one side must resolve on chain. Amounts are in satoshis. */
export interface Contract {
  readonly owner: string;
  readonly type: "COMMIT" | "ANCHOR" | "INCOMING_HTLC" | "OUTGOING_HTLC";
  /** The output of the commitment transaction. */
  readonly outpoint: Outpoint;
  /**
   * The output that lnd reports. For an HTLC of the owner's own commitment, this is the output of
   * the presigned second-level transaction.
   */
  readonly claimOutpoint: Outpoint;
  readonly amount: bigint;
  /** The HTLC's position in `Channel.htlcs`. */
  readonly htlcPosition?: number;
  /** `contested` while an HTLC waits for its preimage or its expiry. */
  readonly state: "contested" | "sweeping" | "secondLevel" | "resolved";
  /** The stage and the maturity height that PendingChannels reports. */
  readonly stage: 1 | 2;
  readonly maturity: number;
  /** Whether the owner has swept the funds. lnd counts every other output as in limbo. */
  readonly isRecovered: boolean;
}

/** What became of a contract, with lnd's names. */
export interface Resolution {
  readonly owner: string;
  readonly type: Contract["type"];
  readonly outcome: "CLAIMED" | "ABANDONED" | "FIRST_STAGE" | "TIMEOUT";
  readonly outpoint: Outpoint;
  readonly amount: bigint;
  readonly sweepTxid: string | undefined;
}

/** A request for a cooperative close that waits until the channel has no HTLCs. */
export interface DeferredClose {
  readonly by: string;
  readonly satPerVbyte: bigint;
  readonly satPerKw: bigint;
  readonly maxSatPerKw: bigint;
  readonly isReplaceable: boolean;
  readonly paysByWeight?: boolean;
  readonly deliverTo: string | undefined;
}

/** What both sides remember of a cooperative close that they began. The fee rates are not part of it. */
export interface InterruptedClose
  extends Pick<DeferredClose, "by" | "deliverTo">,
    Pick<Closing, "commitments"> {
  /** The sides that list the channel as open until the close has a transaction. */
  readonly isOpenFor?: readonly string[];
}

/** The state of a channel close. */
export interface Closing {
  readonly txid: string;
  /** The side that initiated it. */
  readonly by: string;
  /** The confirmations that make it final. By default they grow with the channel's capacity. */
  readonly confirmations?: number | undefined;
  readonly isForced: boolean;
  /** The height at which the closing transaction confirmed. */
  readonly height: number | undefined;
  /** What each side gets, in satoshis, by identity. HTLCs are not included. */
  readonly payouts: ReadonlyMap<string, bigint>;
  /** For a force close, the height at which the initiator can sweep its funds. */
  readonly maturity: number | undefined;
  /** Whether the initiator's funds have reached its wallet. */
  readonly isSwept: boolean;
  /** The txid of each side's latest commitment, by identity. */
  readonly commitments?: ReadonlyMap<string, string>;
  /** For a cooperative close, the script that each side is paid to, by identity. */
  readonly deliveryScripts?: ReadonlyMap<string, string>;
  /** For a close by the rbf-coop-close protocol, the side that pays the fee, and its rate. */
  readonly replaceable?: { readonly payer: string; readonly satPerVbyte: bigint };
  /**
   * How the initiator's peer still lists a force-closed channel. It learns of the close from the
   * chain, so this is set until the close is final.
   */
  readonly peerView?: "pending" | "active" | "inactive" | undefined;
  /** A side that force closed the channel as well, and whose commitment lost the race. */
  readonly contestedBy?: string;
  /** The sides that still have contracts to resolve. */
  readonly unresolved?: ReadonlySet<string>;
  /** Both sides' contracts. They are added when a force close is final. */
  readonly contracts?: readonly Contract[];
  readonly resolutions?: readonly Resolution[];
}
