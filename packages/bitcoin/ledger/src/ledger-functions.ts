import { type ChainBlock, encodeBlock } from "./chain/block.ts";
import { createPsbt, finalizePsbt, fundPsbt, readPsbt, signPsbt } from "./chain/psbt.ts";
import { type SpendOrder, selectCoins, spend, spendInSteps } from "./chain/spend.ts";
import { findTimeLock } from "./chain/time-locks.ts";
import {
  findUnsignedInput,
  readTransaction,
  type Transaction,
  type TxOutput,
} from "./chain/transaction.ts";
import { verifyInputs } from "./chain/verify.ts";
import { dustThreshold } from "./chain/weight.ts";
import { type CommitmentType, commitmentFormats, defaultLimits } from "./channels/channel-terms.ts";
import { channelKeys } from "./channels/channel-transactions.ts";

/**
 * The stateless members of a `Ledger`. Nodes import only types from this lazily loaded package, so
 * they reach its functions through the ledger.
 */
export class LedgerFunctions {
  /** Builds and signs a transaction. Throws a LedgerError if the coins are insufficient. */
  spend(order: SpendOrder): Transaction {
    return spend(order);
  }

  /** Like `spend`, but as a generator, so that the caller can yield between steps. */
  readonly spendInSteps = spendInSteps;

  readonly selectCoins = selectCoins;
  readonly findUnsignedInput = findUnsignedInput;
  readonly findTimeLock = findTimeLock;
  readonly verifyInputs = verifyInputs;
  readonly dustThreshold = dustThreshold;
  readonly defaultLimits = defaultLimits;
  readonly commitmentFormats = commitmentFormats;

  /** Returns the funding output for a channel. */
  fundingOf(pendingId: string, capacity: bigint, commitment: CommitmentType = "ANCHORS"): TxOutput {
    return { amount: capacity, script: channelKeys({ pendingId, commitment }).fundingScript };
  }

  /** Parses a transaction. Throws if the bytes are invalid. */
  read(raw: Uint8Array): Transaction {
    return readTransaction(raw);
  }

  /** Functions for partially signed Bitcoin transactions (PSBTs). */
  readonly psbt = {
    create: createPsbt,
    fund: fundPsbt,
    read: readPsbt,
    sign: signPsbt,
    finalize: finalizePsbt,
  };

  /** Serializes a block. */
  encode(block: ChainBlock): Uint8Array {
    return encodeBlock(block);
  }
}
