import {
  bytesToHex,
  type ChainBlock,
  classifyScript,
  decodeDetails,
  disassemble,
  findOutput,
  findTransaction,
  getMedianTime,
  type Ledger,
  type ScriptType,
  scriptToAddress,
  type Transaction,
} from "@leaderlab/ledger";
import { JsonNumber, toBitcoins } from "../protocol/json.ts";
import { countConfirmations, sumAmounts } from "../wallet/wallet.ts";

/** The proof of work of every regtest block. */
export const regtestWork = {
  bits: "207fffff",
  target: "7fffff".padEnd(64, "0"),
  difficulty: new JsonNumber("4.656542373906925e-10"),
} as const;

/** Returns the expected number of hashes up to a block, which is two per block on regtest. */
export function getChainWork(height: number): string {
  return (2 * (height + 1)).toString(16).padStart(64, "0");
}

/** Mirrors: Bitcoin Core blockheaderToJSON. */
export function describeHeader(ledger: Ledger, block: ChainBlock) {
  const { hash, height, header, timestamp, transactions } = block;
  const view = new DataView(header.buffer, header.byteOffset);
  const version = view.getUint32(0, true);
  const { chain } = ledger;
  const stale = chain.listStaleBranch(block);
  const ancestors = { blockAt: (at: number) => stale[height - at] ?? chain.blockAt(at) };
  return {
    hash,
    confirmations: stale.length > 0 ? -1 : countConfirmations(ledger, block),
    height,
    version,
    versionHex: version.toString(16).padStart(8, "0"),
    merkleroot: bytesToHex(header.subarray(36, 68).toReversed()),
    time: timestamp,
    mediantime: getMedianTime(ancestors, height),
    nonce: view.getUint32(76, true),
    ...regtestWork,
    chainwork: getChainWork(height),
    nTx: transactions.length,
    previousblockhash: ancestors.blockAt(height - 1)?.hash,
    nextblockhash: stale.length > 0 ? undefined : chain.blockAt(height + 1)?.hash,
  };
}

/** Mirrors: Bitcoin Core blockToJSON. */
export function describeBlock(ledger: Ledger, block: ChainBlock, verbosity: number) {
  const size = ledger.encode(block).length;
  const witnessSize = block.transactions.reduce(
    (total, { raw, weight }) => total + (4 * raw.length - weight) / 3,
    0,
  );
  const details = { hasFee: true, hasPrevouts: verbosity > 2 };
  return {
    ...describeHeader(ledger, block),
    strippedsize: size - witnessSize,
    size,
    weight: 4 * size - 3 * witnessSize,
    tx: block.transactions.map((transaction) =>
      verbosity === 1 ? transaction.txid : describeTransaction(ledger, transaction, details),
    ),
  };
}

/** Mirrors: Bitcoin Core ScriptToUniv. */
export function describeScript(hex: string) {
  const type: ScriptType = classifyScript(hex);
  return { asm: disassemble(hex), hex, address: scriptToAddress(hex), type };
}

/** Mirrors: Bitcoin Core TxToUniv. */
export function describeTransaction(
  { chain }: Ledger,
  transaction: Transaction,
  { hasFee = false, hasPrevouts = false } = {},
) {
  const { txid, raw, weight, outputs } = transaction;
  const { wtxid, version, lockTime, inputs } = decodeDetails(transaction);
  const isCoinbase = transaction.inputs.length === 0;
  const spent = transaction.inputs.flatMap((input) => findOutput(chain, input) ?? []);
  const vin = inputs.map(({ txid: parentId, index, script, witness, sequence }) => {
    const txinwitness = witness.length > 0 ? witness : undefined;
    if (isCoinbase) return { coinbase: script, txinwitness, sequence };
    const parent = hasPrevouts ? findTransaction(chain, parentId) : undefined;
    const previous = parent?.outputs[index];
    return {
      txid: parentId,
      vout: index,
      scriptSig: { asm: disassemble(script, true), hex: script },
      txinwitness,
      prevout: previous && {
        generated: parent?.inputs.length === 0,
        height: parent?.height,
        value: toBitcoins(previous.amount),
        scriptPubKey: describeScript(previous.script),
      },
      sequence,
    };
  });
  return {
    txid,
    hash: wtxid,
    version,
    size: raw.length,
    vsize: Math.ceil(weight / 4),
    weight,
    locktime: lockTime,
    vin,
    vout: outputs.map(({ amount, script }, n) => ({
      value: toBitcoins(amount),
      n,
      scriptPubKey: describeScript(script),
    })),
    fee: hasFee && !isCoinbase ? toBitcoins(sumAmounts(spent) - sumAmounts(outputs)) : undefined,
    hex: bytesToHex(raw),
  };
}
