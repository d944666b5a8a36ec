import { SigHash, Transaction } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "./bytes.ts";
import { type OwnCoin, type SpendOrder, selectCoins, toBuilderInput } from "./spend.ts";
import {
  type Outpoint,
  pointText,
  readTransaction,
  type Transaction as Signed,
  type TxOutput,
} from "./transaction.ts";

type InputFields = Parameters<Transaction["addInput"]>[0];

const options = {
  allowUnknownInputs: true,
  allowUnknownOutputs: true,
  allowUnknownVersion: true,
  disableScriptCheck: true,
  unknown: "ignore",
} as const;

/** A partially signed Bitcoin transaction (PSBT) with the coins that fund it. */
export interface FundedPsbt {
  readonly psbt: Uint8Array;
  readonly coins: readonly OwnCoin[];
  /** The index of the change output, or -1 if there is none. */
  readonly changeIndex: number;
}

/** The contents of a PSBT. */
export interface PsbtParts {
  readonly inputs: readonly Outpoint[];
  readonly outputs: readonly TxOutput[];
  /** The previous output that each input claims to spend. */
  readonly spent?: readonly (TxOutput | undefined)[];
  readonly isFinal?: boolean;
  /** The serialized unsigned transaction. */
  readonly unsigned?: Uint8Array;
}

/** An existing PSBT to fund, with the wallet lookups needed to describe its inputs. */
export interface PsbtTemplate {
  /** The PSBT. It has the requested outputs, and may already spend some of the offered coins. */
  readonly psbt: Uint8Array;
  /** Whether to sort inputs and outputs according to BIP 69. */
  readonly isSorted: boolean;
  /** Returns the wallet's coin at an outpoint. */
  readonly coinOf: (outpoint: Outpoint) => OwnCoin | undefined;
  /** Returns a previous transaction in serialized form. */
  readonly rawOf: (txid: string) => Uint8Array | undefined;
}

/** Parses a PSBT. Throws if it is invalid. */
export function readPsbt(bytes: Uint8Array): Required<PsbtParts> {
  const transaction = Transaction.fromPSBT(bytes, options);
  return {
    isFinal: transaction.inputsLength > 0 && transaction.isFinal,
    unsigned: transaction.unsignedTx,
    spent: indexes(transaction.inputsLength).map((position) => {
      const { witnessUtxo, nonWitnessUtxo, index = 0 } = transaction.getInput(position);
      const output = witnessUtxo ?? nonWitnessUtxo?.outputs[index];
      return output && { amount: output.amount, script: bytesToHex(output.script) };
    }),
    inputs: indexes(transaction.inputsLength).map((position) => {
      const { txid = new Uint8Array(), index = 0 } = transaction.getInput(position);
      return { txid: bytesToHex(txid), index };
    }),
    outputs: indexes(transaction.outputsLength).map((position) => {
      const { amount = 0n, script = new Uint8Array() } = transaction.getOutput(position);
      return { amount, script: bytesToHex(script) };
    }),
  };
}

/** Creates a PSBT, or extends `base`. Throws if `base` cannot be extended. */
export function createPsbt(
  { inputs, outputs }: Pick<PsbtParts, "inputs" | "outputs">,
  base: Uint8Array = new Uint8Array(),
): Uint8Array {
  const transaction =
    base.length > 0 ? Transaction.fromPSBT(base, options) : new Transaction(options);
  for (const { txid, index } of inputs) transaction.addInput({ txid, index, sequence: 0 });
  for (const { amount, script } of outputs) {
    transaction.addOutput({ amount, script: hexToBytes(script) });
  }
  return transaction.toPSBT(0);
}

/**
 * Selects coins to fund the outputs, without signing. Throws a LedgerError if they are
 * insufficient.
 */
export function fundPsbt(order: SpendOrder, template?: PsbtTemplate): FundedPsbt {
  const selection = selectCoins(order);
  const bytes = template?.psbt ?? createPsbt({ inputs: [], outputs: order.outputs });
  const base = Transaction.fromPSBT(bytes, options);
  const existingInputs = readPsbt(bytes).inputs;
  const existingOutpoints = new Set(existingInputs.map(pointText));
  const inputs = [
    ...existingInputs.map((point, position) => ({
      point,
      fields: base.getInput(position),
      coin: template?.coinOf(point),
    })),
    ...selection.coins
      .filter((coin) => !existingOutpoints.has(pointText(coin)))
      .map((coin) => ({ point: coin, fields: {}, coin })),
  ];
  const outputs = selection.outputs.map((output, position) => ({ ...output, position }));
  if (template?.isSorted) {
    inputs.sort(({ point: a }, { point: b }) => compare(a.txid, b.txid) || a.index - b.index);
    outputs.sort((a, b) => compare(a.amount, b.amount) || compare(a.script, b.script));
  }
  const funded = new Transaction({ ...options, version: base.version, lockTime: base.lockTime });
  for (const { amount, script, position } of outputs) {
    const fields = position < base.outputsLength ? base.getOutput(position) : {};
    funded.addOutput({ ...fields, amount, script: hexToBytes(script) });
  }
  for (const { fields, coin } of inputs) {
    funded.addInput(
      { ...fields, ...(coin && describeInput(coin, template?.rawOf(coin.txid))) },
      true,
    );
  }
  const changeIndex = outputs.findIndex(({ position }) => position === selection.changeIndex);
  return { psbt: funded.toPSBT(0), coins: selection.coins, changeIndex };
}

/** Returns the input fields that a signer needs for a coin. Mirrors: btcwallet DecorateInputs. */
function describeInput(coin: OwnCoin, parent: Uint8Array | undefined): InputFields {
  const der = { fingerprint: 0, path: [...(coin.path ?? [])] };
  const common: InputFields = { ...toBuilderInput(coin), bip32Derivation: [[coin.publicKey, der]] };
  return coin.lock === "taproot"
    ? { ...common, tapBip32Derivation: [[coin.publicKey.subarray(1), { hashes: [], der }]] }
    : { ...common, sighashType: SigHash.ALL, ...(parent && { nonWitnessUtxo: parent }) };
}

/**
 * Signs each input that spends a wallet coin or carries the derivation path of a wallet key.
 * Returns the PSBT and the indexes of the signed inputs. Throws if an input does not match its key.
 */
export function signPsbt(
  bytes: Uint8Array,
  findCoin: (outpoint: Outpoint) => OwnCoin | undefined,
  findSecretKey?: (path: readonly number[], publicKey: Uint8Array) => Uint8Array | undefined,
): { readonly psbt: Uint8Array; readonly signed: readonly number[] } {
  const transaction = Transaction.fromPSBT(bytes, options);
  // Taproot signatures commit to all previous outputs, so fill those in first.
  const secrets = readPsbt(bytes).inputs.map((outpoint, position) => {
    if (isFinalInput(transaction, position)) return undefined;
    const coin = findCoin(outpoint);
    if (coin !== undefined) {
      const { txid: _txid, index: _index, ...coinFields } = toBuilderInput(coin);
      transaction.updateInput(position, coinFields, true);
      return coin.privateKey();
    }
    const { bip32Derivation, tapBip32Derivation, tapLeafScript } = transaction.getInput(position);
    const [publicKey, origin] = bip32Derivation?.[0] ?? [];
    const secret = publicKey && origin && findSecretKey?.(origin.path, publicKey);
    if (publicKey && secret && tapBip32Derivation && !tapLeafScript) {
      transaction.updateInput(position, { tapInternalKey: publicKey.subarray(1) }, true);
    }
    return secret;
  });
  const signed = secrets.flatMap((secret, position) => {
    const { sighashType } = transaction.getInput(position);
    const allowedSighashes = sighashType === undefined ? undefined : [sighashType];
    return secret && transaction.signIdx(secret, position, allowedSighashes) ? [position] : [];
  });
  return { psbt: transaction.toPSBT(0), signed };
}

/** Finalizes a signed PSBT and extracts the transaction. Throws if signatures are missing. */
export function finalizePsbt(bytes: Uint8Array): {
  readonly psbt: Uint8Array;
  readonly transaction: Signed;
} {
  const transaction = Transaction.fromPSBT(bytes, options);
  for (const position of indexes(transaction.inputsLength)) {
    if (isFinalInput(transaction, position)) continue;
    try {
      transaction.finalizeIdx(position);
    } catch (cause) {
      throw new Error("error finalizing PSBT: PSBT is not finalizable", { cause });
    }
  }
  return { psbt: transaction.toPSBT(0), transaction: readTransaction(transaction.extract()) };
}

function isFinalInput(transaction: Transaction, position: number): boolean {
  const { finalScriptWitness, finalScriptSig } = transaction.getInput(position);
  return Boolean(finalScriptWitness?.length || finalScriptSig?.length);
}

function indexes(length: number): readonly number[] {
  return Array.from({ length }, (_value, index) => index);
}

function compare<T extends string | bigint>(a: T, b: T): number {
  return Number(a > b) - Number(a < b);
}
