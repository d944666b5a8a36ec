import { partsInTurns } from "@leaderlab/clock";
import type { ChainBlock, ChainTransaction, Ledger } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { untilStopped } from "../streams/until-stopped.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";
import { nothingUntil } from "./lightning/nothing-until.ts";

/** An empty block: a header of zeros with the time of the node's start, and no transactions. */
const headerBytes = { all: 80, time: 68 } as const;
const maxConfirmations = 144;
const lastWords = "chain notifier shutting down";

/** Hashes are shown with their last byte first. */
const hashBytes = (hash: string) => Buffer.from(hash, "hex").reverse();
const hashText = (bytes: Uint8Array) => Buffer.from(bytes).reverse().toString("hex");

/** Blocks. A node without a chain knows one, which it invented, and returns it for every request. */
export function createChainKit({ facts, served }: LightningParts): Implementation {
  const inventedHeader = () => {
    const bytes = Buffer.alloc(headerBytes.all);
    bytes.writeUInt32LE(facts().tip.timestamp, headerBytes.time);
    return bytes;
  };
  const blockOf = (ledger: Ledger, hash: Uint8Array): ChainBlock => {
    const block = ledger.chain.blockOf(hashText(hash));
    if (block === undefined) throw new LndError("blockNotFound");
    return block;
  };
  return implement(lnd.chainKit, {
    GetBestBlock: () => ({
      block_hash: hashBytes(facts().tip.hash),
      block_height: facts().tip.height,
    }),
    GetBlockHash({ block_height }) {
      const { ledger } = served();
      if (ledger === undefined) return { block_hash: hashBytes(facts().tip.hash) };
      const block = ledger.chain.blockAt(Number(block_height));
      if (block === undefined) throw new LndError("blockOutOfRange");
      return { block_hash: hashBytes(block.hash) };
    },
    GetBlockHeader({ block_hash }) {
      const { ledger } = served();
      if (ledger === undefined) return { raw_block_header: inventedHeader() };
      return { raw_block_header: blockOf(ledger, block_hash).header };
    },
    GetBlock({ block_hash }) {
      const { ledger } = served();
      if (ledger === undefined) {
        return { raw_block: Buffer.concat([inventedHeader(), Buffer.from([0])]) };
      }
      return { raw_block: ledger.encode(blockOf(ledger, block_hash)) };
    },
  });
}

/** News of blocks and transactions. */
export function createChainNotifier({ facts, served }: LightningParts): Implementation {
  /** Each new block, until the client or the node goes. */
  const blocks = (call: AbortSignal) => {
    const { streams, stopping } = served();
    return untilStopped(streams.blocks, { call, stopping, lastWords });
  };
  return implement(lnd.chainNotifier, {
    async *RegisterBlockEpochNtfn({ hash, height }, call) {
      const { ledger } = served();
      const { tip, isSyncedToChain } = facts();
      const later = blocks(call.signal);
      if (hash.length > 0 && ledger !== undefined) {
        for await (const missed of partsInTurns(ledger.chain.blocksAfter(height))) {
          for (const block of missed) yield { hash: hashBytes(block.hash), height: block.height };
        }
      } else if (isSyncedToChain) yield { hash: hashBytes(tip.hash), height: tip.height };
      for await (const block of later) yield { hash: hashBytes(block.hash), height: block.height };
    },
    async *RegisterConfirmationsNtfn(
      { txid, script, height_hint, num_confs, include_block },
      call,
    ) {
      if (num_confs < 1 || num_confs > maxConfirmations)
        throw new LndError("confirmationCount", maxConfirmations);
      const { ledger } = served();
      if (ledger === undefined) return yield* nothingUntil(call.signal);
      const later = blocks(call.signal);
      const isNamed = txid.some((byte) => byte !== 0);
      const find = () =>
        isNamed
          ? ledger.chain.transaction(hashText(txid))
          : findPayment(ledger, script.toString("hex"), height_hint);
      const isDone = (found: ChainTransaction | undefined) =>
        found?.height !== undefined && ledger.chain.tip.height - found.height + 1 >= num_confs;
      if (!isDone(find())) for await (const _block of later) if (isDone(find())) break;
      const found = find();
      if (found !== undefined && isDone(found))
        yield { conf: describeConfirmed(found, ledger, include_block) };
      yield* nothingUntil(call.signal);
    },
    async *RegisterSpendNtfn({ outpoint, script, height_hint }, call) {
      const { ledger } = served();
      if (ledger === undefined) return yield* nothingUntil(call.signal);
      const later = blocks(call.signal);
      const find = () => findSpend(ledger, outpoint, script.toString("hex"), height_hint);
      if (find() === undefined) for await (const _block of later) if (find() !== undefined) break;
      const found = find();
      if (found !== undefined) yield { spend: found };
      yield* nothingUntil(call.signal);
    },
  });
}

/** The latest confirmed transaction that pays a script, from a height on. */
function findPayment(
  { chain }: Ledger,
  script: string,
  since: number,
): ChainTransaction | undefined {
  return chain
    .historyOf(script)
    .findLast(
      ({ height = -1, outputs }) => height >= since && outputs.some((one) => one.script === script),
    );
}

function describeConfirmed(
  { raw, txid, height = 0 }: ChainTransaction,
  ledger: Ledger,
  hasBlock: boolean,
): lnd.chainrpc.ConfDetailsInput {
  const block = ledger.chain.blockAt(height) as ChainBlock;
  return {
    raw_tx: raw,
    block_hash: hashBytes(block.hash),
    block_height: height,
    tx_index: block.transactions.findIndex((one) => one.txid === txid),
    ...(hasBlock && { raw_block: ledger.encode(block) }),
  };
}

/** The confirmed transaction that spends an outpoint, or the first that spends from a script. */
function findSpend(
  ledger: Ledger,
  outpoint: lnd.chainrpc.Outpoint | null,
  script: string,
  since: number,
): lnd.chainrpc.SpendDetailsInput | undefined {
  const { chain } = ledger;
  const isNamed = outpoint?.hash.some((byte) => byte !== 0) === true;
  const spenders = isNamed
    ? [chain.spenderOf({ txid: hashText(outpoint.hash), index: outpoint.index })]
    : chain.historyOf(script).filter(({ height = -1 }) => height >= since);
  for (const spender of spenders) {
    if (spender?.height === undefined) continue;
    const at = spender.inputs.findIndex((input) =>
      isNamed
        ? input.txid === hashText(outpoint.hash) && input.index === outpoint.index
        : chain.outputOf(input)?.script === script,
    );
    const spent = spender.inputs[at];
    if (spent === undefined) continue;
    return {
      spending_outpoint: { hash: hashBytes(spent.txid), index: spent.index },
      raw_spending_tx: spender.raw,
      spending_tx_hash: hashBytes(spender.txid),
      spending_input_index: at,
      spending_height: spender.height,
    };
  }
  return undefined;
}
