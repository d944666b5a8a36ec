import { partsInTurns } from "@leaderlab/clock";
import type { ChainBlock, ChainTransaction, Ledger } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { emptyStreamUntil } from "../streams/empty-stream.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** The size of a block header, and the offset of its timestamp. */
const headerLayout = { size: 80, timestampOffset: 68 } as const;
const maxConfirmations = 144;

/** Hashes are displayed in reverse byte order. */
const hashToBytes = (hash: string) => Buffer.from(hash, "hex").reverse();
const formatHash = (bytes: Uint8Array) => Buffer.from(bytes).reverse().toString("hex");

/**
 * Creates the ChainKit service. A node without a ledger returns one fake, empty block for every
 * request.
 */
export function createChainKit({ getNodeInfo, getServices }: HandlerDeps): Implementation {
  const fakeHeader = () => {
    const bytes = Buffer.alloc(headerLayout.size);
    bytes.writeUInt32LE(getNodeInfo().tip.timestamp, headerLayout.timestampOffset);
    return bytes;
  };
  const requireBlock = (ledger: Ledger, hash: Uint8Array): ChainBlock => {
    const block = ledger.chain.blockOf(formatHash(hash));
    if (block === undefined) throw new LndError("blockNotFound");
    return block;
  };
  return implement(lnd.chainKit, {
    GetBestBlock: () => ({
      block_hash: hashToBytes(getNodeInfo().tip.hash),
      block_height: getNodeInfo().tip.height,
    }),
    GetBlockHash({ block_height }) {
      const { ledger } = getServices();
      if (ledger === undefined) return { block_hash: hashToBytes(getNodeInfo().tip.hash) };
      const block = ledger.chain.blockAt(Number(block_height));
      if (block === undefined) throw new LndError("blockOutOfRange");
      return { block_hash: hashToBytes(block.hash) };
    },
    GetBlockHeader({ block_hash }) {
      const { ledger } = getServices();
      if (ledger === undefined) return { raw_block_header: fakeHeader() };
      return { raw_block_header: requireBlock(ledger, block_hash).header };
    },
    GetBlock({ block_hash }) {
      const { ledger } = getServices();
      if (ledger === undefined) {
        return { raw_block: Buffer.concat([fakeHeader(), Buffer.from([0])]) };
      }
      return { raw_block: ledger.encode(requireBlock(ledger, block_hash)) };
    },
  });
}

/** Creates the ChainNotifier service, which streams blocks, confirmations and spends. */
export function createChainNotifier({ getNodeInfo, getServices }: HandlerDeps): Implementation {
  const subscribeBlocks = (signal: AbortSignal) => getServices().streams.blocks.subscribe(signal);
  return implement(lnd.chainNotifier, {
    async *RegisterBlockEpochNtfn({ hash, height }, call) {
      const { ledger } = getServices();
      const { tip, isSyncedToChain } = getNodeInfo();
      const newBlocks = subscribeBlocks(call.signal);
      if (hash.length > 0 && ledger !== undefined) {
        for await (const missedBlocks of partsInTurns(ledger.chain.blocksAfter(height))) {
          for (const block of missedBlocks)
            yield { hash: hashToBytes(block.hash), height: block.height };
        }
      } else if (isSyncedToChain) yield { hash: hashToBytes(tip.hash), height: tip.height };
      for await (const block of newBlocks)
        yield { hash: hashToBytes(block.hash), height: block.height };
    },
    async *RegisterConfirmationsNtfn(
      { txid, script, height_hint, num_confs, include_block },
      call,
    ) {
      if (script.length === 0) throw new LndError("noNotifierScript");
      if (num_confs < 1 || num_confs > maxConfirmations)
        throw new LndError("confirmationCount", maxConfirmations);
      if (height_hint === 0) throw new LndError("noHeightHint");
      const { ledger } = getServices();
      if (ledger === undefined) return yield* emptyStreamUntil(call.signal);
      const newBlocks = subscribeBlocks(call.signal);
      const hasTxid = txid.some((byte) => byte !== 0);
      const find = () =>
        hasTxid
          ? ledger.chain.transaction(formatHash(txid))
          : findPayment(ledger, script.toString("hex"), height_hint);
      const isConfirmed = (found: ChainTransaction | undefined) =>
        found?.height !== undefined && ledger.chain.tip.height - found.height + 1 >= num_confs;
      if (!isConfirmed(find()))
        for await (const _block of newBlocks) if (isConfirmed(find())) break;
      const found = find();
      if (found !== undefined && isConfirmed(found))
        yield { conf: describeConfirmed(found, ledger, include_block) };
      yield* emptyStreamUntil(call.signal);
    },
    async *RegisterSpendNtfn({ outpoint, script, height_hint }, call) {
      if (script.length === 0) throw new LndError("noNotifierScript");
      if (height_hint === 0) throw new LndError("noHeightHint");
      const { ledger } = getServices();
      if (ledger === undefined) return yield* emptyStreamUntil(call.signal);
      const newBlocks = subscribeBlocks(call.signal);
      const find = () => findSpend(ledger, outpoint, script.toString("hex"), height_hint);
      if (find() === undefined)
        for await (const _block of newBlocks) if (find() !== undefined) break;
      const found = find();
      if (found !== undefined) yield { spend: found };
      yield* emptyStreamUntil(call.signal);
    },
  });
}

/** Returns the latest confirmed transaction that pays a script, at or after a height. */
function findPayment(
  { chain }: Ledger,
  script: string,
  minHeight: number,
): ChainTransaction | undefined {
  return chain
    .historyOf(script)
    .findLast(
      ({ height = -1, outputs }) =>
        height >= minHeight && outputs.some((output) => output.script === script),
    );
}

function describeConfirmed(
  { raw, txid, height = 0 }: ChainTransaction,
  ledger: Ledger,
  includeBlock: boolean,
): lnd.chainrpc.ConfDetailsInput {
  const block = ledger.chain.blockAt(height) as ChainBlock;
  return {
    raw_tx: raw,
    block_hash: hashToBytes(block.hash),
    block_height: height,
    tx_index: block.transactions.findIndex((tx) => tx.txid === txid),
    ...(includeBlock && { raw_block: ledger.encode(block) }),
  };
}

/**
 * Finds the confirmed transaction that spends an outpoint. If no outpoint is given, finds the first
 * transaction that spends from the script.
 */
function findSpend(
  ledger: Ledger,
  outpoint: lnd.chainrpc.Outpoint | null,
  script: string,
  minHeight: number,
): lnd.chainrpc.SpendDetailsInput | undefined {
  const { chain } = ledger;
  const hasTxid = outpoint?.hash.some((byte) => byte !== 0) === true;
  const spenders = hasTxid
    ? [chain.spenderOf({ txid: formatHash(outpoint.hash), index: outpoint.index })]
    : chain.historyOf(script).filter(({ height = -1 }) => height >= minHeight);
  for (const spender of spenders) {
    if (spender?.height === undefined) continue;
    const inputIndex = spender.inputs.findIndex((input) =>
      hasTxid
        ? input.txid === formatHash(outpoint.hash) && input.index === outpoint.index
        : chain.outputOf(input)?.script === script,
    );
    const spent = spender.inputs[inputIndex];
    if (spent === undefined) continue;
    return {
      spending_outpoint: { hash: hashToBytes(spent.txid), index: spent.index },
      raw_spending_tx: spender.raw,
      spending_tx_hash: hashToBytes(spender.txid),
      spending_input_index: inputIndex,
      spending_height: spender.height,
    };
  }
  return undefined;
}
