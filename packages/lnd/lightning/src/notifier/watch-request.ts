/** What a client of the chain notifier waits for, and which transactions satisfy it. */
import type { Ledger, Outpoint, Transaction } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";

type Chain = Ledger["chain"];

/** A transaction that satisfies a request. `inputIndex` is that of a spend. */
export interface Match {
  readonly transaction: Transaction;
  readonly inputIndex: number;
}

/** A request for a confirmation or a spend. Mirrors: lnd chainntnfs ConfRequest and SpendRequest. */
export interface WatchRequest {
  /** Requests with the same key share one outcome and one cached height hint. */
  readonly key: string;
  /** Lists the matches that a scan of past blocks can find, in any order. */
  listMatches(chain: Chain): readonly Match[];
  /** Whether it is looked up in the backend's transaction index, whatever its height hint. */
  readonly usesIndex: boolean;
}

/** P2PKH, P2SH, P2WPKH, P2WSH, P2TR and P2A. Mirrors: btcd txscript.ParsePkScript. */
const supportedScript = /^(76a914.{40}88ac|a914.{40}87|0014.{40}|(00|51)20.{64}|51024e73)$/;
const isTaproot = (script: string) => script.startsWith("5120");

const toConfirmationKey = (txid: string, script: string) => `conf ${txid} ${script}`;

/** lnd cannot derive a taproot script from the witness that spends it, so all count as the same. */
function toSpendKey(outpoint: Outpoint | undefined, script: string): string {
  const point = outpoint ? `${outpoint.txid}:${outpoint.index}` : "";
  return `spend ${point} ${isTaproot(script) ? "taproot" : script}`;
}

function checkScript(script: string): void {
  if (!supportedScript.test(script)) throw new LndError("unsupportedScriptType");
}

/** Requests a transaction that pays `script`. An empty `txid` stands for any. Throws an `LndError`. */
export function requestConfirmation(txid: string, script: string): WatchRequest {
  checkScript(script);
  return {
    key: toConfirmationKey(txid, script),
    usesIndex: txid !== "",
    listMatches: (chain) =>
      (txid === "" ? chain.historyOf(script) : [chain.transaction(txid) ?? []].flat())
        .filter(({ outputs }) => outputs.some((output) => output.script === script))
        .map((transaction) => ({ transaction, inputIndex: 0 })),
  };
}

/** Requests the spend of a coin of `script`, which without an outpoint is any. Throws an `LndError`. */
export function requestSpend(outpoint: Outpoint | undefined, script: string): WatchRequest {
  checkScript(script);
  const listSpenders = (chain: Chain) => {
    if (outpoint) return [chain.spenderOf(outpoint) ?? []].flat();
    return isTaproot(script) ? [] : chain.historyOf(script);
  };
  const key = toSpendKey(outpoint, script);
  const isWatched = (input: Outpoint, chain: Chain) =>
    toSpendKey(outpoint && input, chain.outputOf(input)?.script ?? "") === key;
  return {
    key,
    usesIndex: false,
    listMatches: (chain) =>
      listSpenders(chain)
        .map((transaction) => ({
          transaction,
          inputIndex: transaction.inputs.findIndex((input) => isWatched(input, chain)),
        }))
        .filter(({ inputIndex }) => inputIndex >= 0),
  };
}

/** Lists the keys of the requests that a transaction in a new block satisfies. */
export function* listSatisfied(transaction: Transaction, chain: Chain): Iterable<[string, Match]> {
  for (const [inputIndex, input] of transaction.inputs.entries()) {
    const script = chain.outputOf(input)?.script ?? "";
    yield [toSpendKey(input, script), { transaction, inputIndex }];
    if (!isTaproot(script)) yield [toSpendKey(undefined, script), { transaction, inputIndex }];
  }
  for (const { script } of transaction.outputs) {
    for (const txid of [transaction.txid, ""])
      yield [toConfirmationKey(txid, script), { transaction, inputIndex: 0 }];
  }
}
