import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import {
  p2ms,
  p2tr,
  p2wsh,
  RawTx,
  Script,
  Transaction as TransactionBuilder,
} from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "../chain/bytes.ts";
import {
  type Outpoint,
  readTransaction,
  type Transaction,
  type TxOutput,
} from "../chain/transaction.ts";
import { type ChannelTerms, commitmentFormats } from "./channel-terms.ts";

const sighashAll = 1;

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

/**
 * Builds the script of the output that the force-closing side can spend after the CSV delay.
 * Mirrors: BOLT 3, to_local.
 */
export function delayedScript({ secrets }: ChannelKeys, delay: number): Uint8Array {
  const [localKey, remoteKey] = secrets.map((secret) => secp256k1.getPublicKey(secret, true));
  return Script.encode([
    "IF",
    remoteKey as Uint8Array,
    "ELSE",
    delay,
    "CHECKSEQUENCEVERIFY",
    "DROP",
    localKey as Uint8Array,
    "ENDIF",
    "CHECKSIG",
  ]);
}

/** Returns the P2WSH output script for a witness script. */
export function lockScript(witnessScript: Uint8Array): string {
  return `0020${bytesToHex(sha256(witnessScript))}`;
}

/**
 * Builds the anchor outputs, with which either side can bump the commitment's fee. Mirrors: BOLT 3,
 * to_local_anchor.
 */
export function anchorOutputs({ secrets }: ChannelKeys, amount: bigint): readonly TxOutput[] {
  if (amount === 0n) return [];
  return secrets.map((secret) => {
    const key = secp256k1.getPublicKey(secret, true);
    const script = Script.encode([
      key,
      "CHECKSIG",
      "IFDUP",
      "NOTIF",
      16,
      "CHECKSEQUENCEVERIFY",
      "ENDIF",
    ]);
    return { amount, script: lockScript(script) };
  });
}

/** Builds the transaction that sweeps a force close's delayed output to a wallet. */
export function sweepDelayed(
  keys: ChannelKeys,
  delay: number,
  coin: Outpoint & { readonly amount: bigint },
  output: TxOutput,
): Transaction {
  const script = delayedScript(keys, delay);
  const builder = new TransactionBuilder({ allowUnknownInputs: true, allowUnknownOutputs: true });
  const input = { txid: hexToBytes(coin.txid), index: coin.index, sequence: delay };
  builder.addInput({
    ...input,
    witnessUtxo: { script: hexToBytes(lockScript(script)), amount: coin.amount },
  });
  const outputs = [{ amount: output.amount, script: hexToBytes(output.script) }];
  for (const sweepOutput of outputs) builder.addOutput(sweepOutput);
  const digest = builder.preimageWitnessV0(0, script, sighashAll, coin.amount);
  const signature = secp256k1.sign(digest, keys.secrets[0], { prehash: false, format: "der" });
  const witness = [new Uint8Array([...signature, sighashAll]), new Uint8Array(), script];
  return readTransaction(
    RawTx.encode({
      version: 2,
      segwitFlag: true,
      inputs: [{ ...input, finalScriptSig: new Uint8Array() }],
      outputs,
      witnesses: [witness],
      lockTime: 0,
    }),
  );
}
