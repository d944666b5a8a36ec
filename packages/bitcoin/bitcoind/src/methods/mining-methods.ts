import { mapInTurns } from "@leaderlab/clock";
import { addressToScript, type Chain, type Transaction } from "@leaderlab/ledger";
import { checkScripts, formatRejection, type Rejection } from "../mempool/accept.ts";
import { precheckBlock } from "../mempool/check-block.ts";
import { addFeeDelta, listDeprioritised } from "../mempool/relatives.ts";
import { readHash, readInteger64, readString } from "../protocol/arguments.ts";
import { notSimulated, RpcError } from "../protocol/rpc-error.ts";
import { describeTips, invalidate, readBlock, reconsider } from "./branches.ts";
import type { Handlers } from "./handlers.ts";
import { decodeHint, readTransaction } from "./mempool-methods.ts";

const maxBlocksPerCall = 10_000;

/** Returns the script of an address, or of a descriptor `addr(…)` or `raw(…)`. */
function readOutput(output: string): string {
  const [, kind = "addr", content = output] = /^(\w+)\((.*)\)(?:#\w{8})?$/.exec(output) ?? [];
  if (kind !== "addr" && kind !== "raw")
    throw notSimulated("descriptors other than addr() and raw()");
  const isHex = /^([\da-f]{2}){1,10000}$/i.test(content);
  const script =
    kind === "raw" && isHex ? content.toLowerCase() : kind === "addr" && addressToScript(content);
  if (script) return script;
  throw new RpcError("invalidAddressOrKey", "Error: Invalid address or descriptor");
}

/** Reads a raw transaction, or the ID of one in the mempool. */
function readBlockTransaction(chain: Chain, text: string): Transaction {
  if (!/^[\da-f]{64}$/i.test(text))
    return readTransaction(text, `Transaction decode failed for ${text}. ${decodeHint}`);
  const transaction = chain.transaction(text.toLowerCase());
  if (transaction !== undefined && transaction.height === undefined) return transaction;
  throw new RpcError("invalidAddressOrKey", `Transaction ${text} not in mempool.`);
}

function toRpcError(rejection: Rejection): RpcError {
  return new RpcError("verify", `TestBlockValidity failed: ${formatRejection(rejection)}`);
}

/** The methods that mine blocks, and choose between branches. */
export const miningMethods = {
  generatetoaddress({ nblocks, address }, { ledger: { chain, miner } }) {
    const script = addressToScript(address);
    if (script === undefined) throw new RpcError("invalidAddressOrKey", "Error: Invalid address");
    if (nblocks > maxBlocksPerCall)
      throw notSimulated(`mining more than ${maxBlocksPerCall} blocks in one call`);
    return mapInTurns(Array.from({ length: nblocks }), () => {
      const [block] = miner.mineInSteps(1, script, listDeprioritised(chain));
      return block?.hash;
    });
  },
  async generateblock({ output, transactions: texts, submit = true }, { ledger }) {
    const script = readOutput(output);
    const transactions = texts.map((text) => readBlockTransaction(ledger.chain, readString(text)));
    if (!submit) throw notSimulated("generateblock without submit");
    const check = () => {
      const outcome = precheckBlock(ledger, transactions);
      if ("reason" in outcome) throw toRpcError(outcome);
      return outcome;
    };
    for (const candidate of check()) {
      if (ledger.chain.transaction(candidate.transaction.txid) !== undefined) continue;
      const rejection = await checkScripts(candidate, "block");
      if (rejection) throw toRpcError(rejection);
    }
    // Other requests may have changed the chain while the scripts ran.
    check();
    return { hash: ledger.miner.mineOnly(transactions, script).hash };
  },
  prioritisetransaction({ txid, dummy, fee_delta }, { ledger }) {
    const [id, delta] = [readHash(txid, "txid"), readInteger64(fee_delta)];
    if (dummy !== undefined && Number(Object(dummy).text) !== 0) {
      throw new RpcError(
        "invalidParameter",
        "Priority is no longer supported, dummy argument to prioritisetransaction must be 0.",
      );
    }
    addFeeDelta(ledger.chain, id, delta);
    return true;
  },
  invalidateblock: ({ blockhash }, { ledger }) =>
    invalidate(ledger, readBlock(ledger.chain, blockhash, "blockhash")),
  reconsiderblock: ({ blockhash }, { ledger }) =>
    reconsider(ledger, readBlock(ledger.chain, blockhash, "blockhash")),
  getchaintips: (_args, { ledger }) => describeTips(ledger.chain),
} satisfies Partial<Handlers>;
