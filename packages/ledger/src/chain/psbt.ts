import { SigHash, Transaction } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "../bytes.ts";
import { inputOf, type OwnCoin, type SpendOrder, selectCoins } from "./spend.ts";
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

/** A partially signed transaction that has its coins. */
export interface FundedPsbt {
  readonly psbt: Uint8Array;
  readonly coins: readonly OwnCoin[];
  /** The output for what is left over; -1: none. */
  readonly changeIndex: number;
}

/** What a partially signed transaction has so far. */
export interface PsbtParts {
  readonly inputs: readonly Outpoint[];
  readonly outputs: readonly TxOutput[];
  /** What each input says that it spends. */
  readonly spent?: readonly (TxOutput | undefined)[];
  readonly isFinal?: boolean;
  /** The bytes of the transaction without signatures. */
  readonly unsigned?: Uint8Array;
}

/** What a wallet adds to a partially signed transaction. */
export interface PsbtTemplate {
  /** It has the order's outputs, and may have some of the order's coins. */
  readonly psbt: Uint8Array;
  /** Sorts inputs and outputs as BIP 69 says. */
  readonly isSorted: boolean;
  readonly coinOf: (outpoint: Outpoint) => OwnCoin | undefined;
  /** The bytes of an earlier transaction. */
  readonly rawOf: (txid: string) => Uint8Array | undefined;
}

/** Throws an Error for bytes that are no partially signed transaction. */
export function readPsbt(bytes: Uint8Array): Required<PsbtParts> {
  const transaction = Transaction.fromPSBT(bytes, options);
  return {
    isFinal: transaction.inputsLength > 0 && transaction.isFinal,
    unsigned: transaction.unsignedTx,
    spent: indexes(transaction.inputsLength).map((at) => {
      const { witnessUtxo, nonWitnessUtxo, index = 0 } = transaction.getInput(at);
      const output = witnessUtxo ?? nonWitnessUtxo?.outputs[index];
      return output && { amount: output.amount, script: bytesToHex(output.script) };
    }),
    inputs: indexes(transaction.inputsLength).map((at) => {
      const { txid = new Uint8Array(), index = 0 } = transaction.getInput(at);
      return { txid: bytesToHex(txid), index };
    }),
    outputs: indexes(transaction.outputsLength).map((at) => {
      const { amount = 0n, script = new Uint8Array() } = transaction.getOutput(at);
      return { amount, script: bytesToHex(script) };
    }),
  };
}

/** A new partially signed transaction, or a longer one. Throws an Error for a base that cannot be extended. */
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

/** Chooses coins for outputs, without signing. Throws a LedgerError when they do not suffice. */
export function fundPsbt(order: SpendOrder, template?: PsbtTemplate): FundedPsbt {
  const selection = selectCoins(order);
  const bytes = template?.psbt ?? createPsbt({ inputs: [], outputs: order.outputs });
  const base = Transaction.fromPSBT(bytes, options);
  const given = readPsbt(bytes).inputs;
  const present = new Set(given.map(pointText));
  const inputs = [
    ...given.map((point, at) => ({
      point,
      fields: base.getInput(at),
      coin: template?.coinOf(point),
    })),
    ...selection.coins
      .filter((coin) => !present.has(pointText(coin)))
      .map((coin) => ({ point: coin, fields: {}, coin })),
  ];
  const outputs = selection.outputs.map((output, at) => ({ ...output, at }));
  if (template?.isSorted) {
    inputs.sort(
      ({ point: one }, { point: other }) =>
        compare(one.txid, other.txid) || one.index - other.index,
    );
    outputs.sort(
      (one, other) => compare(one.amount, other.amount) || compare(one.script, other.script),
    );
  }
  const funded = new Transaction({ ...options, version: base.version, lockTime: base.lockTime });
  for (const { amount, script, at } of outputs) {
    const fields = at < base.outputsLength ? base.getOutput(at) : {};
    funded.addOutput({ ...fields, amount, script: hexToBytes(script) });
  }
  for (const { fields, coin } of inputs) {
    funded.addInput(
      { ...fields, ...(coin && describeInput(coin, template?.rawOf(coin.txid))) },
      true,
    );
  }
  const changeIndex = outputs.findIndex(({ at }) => at === selection.changeIndex);
  return { psbt: funded.toPSBT(0), coins: selection.coins, changeIndex };
}

/** What a signer needs to know of a coin. Mirrors: btcwallet DecorateInputs. */
function describeInput(coin: OwnCoin, parent: Uint8Array | undefined): InputFields {
  const der = { fingerprint: 0, path: [...(coin.path ?? [])] };
  const common: InputFields = { ...inputOf(coin), bip32Derivation: [[coin.publicKey, der]] };
  return coin.lock === "taproot"
    ? { ...common, tapBip32Derivation: [[coin.publicKey.subarray(1), { hashes: [], der }]] }
    : { ...common, sighashType: SigHash.ALL, ...(parent && { nonWitnessUtxo: parent }) };
}

/**
 * Signs the inputs that spend known coins, or name the path of a known key, and returns which. Throws an Error for an
 * input that does not fit its key.
 */
export function signPsbt(
  bytes: Uint8Array,
  coinOf: (outpoint: Outpoint) => OwnCoin | undefined,
  secretOf?: (path: readonly number[], publicKey: Uint8Array) => Uint8Array | undefined,
): { readonly psbt: Uint8Array; readonly signed: readonly number[] } {
  const transaction = Transaction.fromPSBT(bytes, options);
  // Taproot signatures cover what all inputs spend, so those are filled in first.
  const secrets = readPsbt(bytes).inputs.map((outpoint, at) => {
    if (isFinalInput(transaction, at)) return undefined;
    const coin = coinOf(outpoint);
    if (coin !== undefined) {
      const { txid: _txid, index: _index, ...known } = inputOf(coin);
      transaction.updateInput(at, known, true);
      return coin.privateKey();
    }
    const { bip32Derivation, tapBip32Derivation, tapLeafScript } = transaction.getInput(at);
    const [publicKey, origin] = bip32Derivation?.[0] ?? [];
    const secret = publicKey && origin && secretOf?.(origin.path, publicKey);
    if (publicKey && secret && tapBip32Derivation && !tapLeafScript) {
      transaction.updateInput(at, { tapInternalKey: publicKey.subarray(1) }, true);
    }
    return secret;
  });
  const signed = secrets.flatMap((secret, at) => {
    const { sighashType } = transaction.getInput(at);
    const allowed = sighashType === undefined ? undefined : [sighashType];
    return secret && transaction.signIdx(secret, at, allowed) ? [at] : [];
  });
  return { psbt: transaction.toPSBT(0), signed };
}

/** Makes a whole transaction of one that is signed. Throws an Error when signatures are missing. */
export function finalizePsbt(bytes: Uint8Array): {
  readonly psbt: Uint8Array;
  readonly transaction: Signed;
} {
  const transaction = Transaction.fromPSBT(bytes, options);
  for (const at of indexes(transaction.inputsLength)) {
    if (!isFinalInput(transaction, at)) transaction.finalizeIdx(at);
  }
  return { psbt: transaction.toPSBT(0), transaction: readTransaction(transaction.extract()) };
}

function isFinalInput(transaction: Transaction, at: number): boolean {
  const { finalScriptWitness, finalScriptSig } = transaction.getInput(at);
  return Boolean(finalScriptWitness?.length || finalScriptSig?.length);
}

function indexes(length: number): readonly number[] {
  return Array.from({ length }, (_value, index) => index);
}

function compare<T extends string | bigint>(one: T, other: T): number {
  return Number(one > other) - Number(one < other);
}
