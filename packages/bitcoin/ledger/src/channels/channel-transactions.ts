import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { p2ms, p2tr, p2wsh, Transaction as TransactionBuilder } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "../chain/bytes.ts";
import {
  type Outpoint,
  readTransaction,
  type Transaction,
  type TxOutput,
} from "../chain/transaction.ts";
import { type ChannelTerms, commitmentFormats } from "./channel-terms.ts";

/** A channel's funding keys. The ledger holds both sides' keys, so it can sign for them. */
export interface ChannelKeys {
  /** The hex-encoded script of the funding output. */
  readonly fundingScript: string;
  readonly secrets: readonly [Uint8Array, Uint8Array];
  readonly isTaproot: boolean;
}

/** Derives a channel's keys from its temporary ID. */
export function channelKeys({
  pendingId,
  commitment = "ANCHORS",
}: Pick<ChannelTerms, "pendingId" | "commitment">): ChannelKeys {
  const secret = (side: string) => sha256(utf8ToBytes(`channel ${pendingId} ${side}`));
  const secrets = [secret("funder"), secret("fundee")] as const;
  const { isTaproot } = commitmentFormats[commitment];
  return {
    secrets,
    isTaproot,
    fundingScript: bytesToHex(fundingPayment(secrets, isTaproot).script),
  };
}

/**
 * Builds the funding script. A taproot channel uses a single key, which is indistinguishable on
 * chain from a MuSig2 aggregate key.
 */
function fundingPayment(secrets: ChannelKeys["secrets"], isTaproot: boolean) {
  if (isTaproot) {
    const { script, tapInternalKey } = p2tr(secp256k1.getPublicKey(secrets[0], true).subarray(1));
    return { script, details: { tapInternalKey } };
  }
  const keys = secrets
    .map((secret) => secp256k1.getPublicKey(secret, true))
    .sort((a, b) => (bytesToHex(a) < bytesToHex(b) ? -1 : 1));
  const multisig = p2ms(2, keys);
  return { script: p2wsh(multisig).script, details: { witnessScript: multisig.script } };
}

/** Builds a fully signed transaction that spends a channel's funding output. */
export function spendFunding(
  { secrets, isTaproot }: ChannelKeys,
  { txid, index }: Outpoint,
  capacity: bigint,
  outputs: readonly TxOutput[],
): Transaction {
  const { script, details } = fundingPayment(secrets, isTaproot);
  const transaction = new TransactionBuilder({
    allowUnknownOutputs: true,
    disableScriptCheck: true,
  });
  transaction.addInput({
    txid: hexToBytes(txid),
    index,
    witnessUtxo: { script, amount: capacity },
    ...details,
  });
  for (const output of outputs) {
    transaction.addOutput({ amount: output.amount, script: hexToBytes(output.script) });
  }
  for (const secret of isTaproot ? [secrets[0]] : secrets) transaction.sign(secret);
  transaction.finalize();
  return readTransaction(transaction.extract());
}
