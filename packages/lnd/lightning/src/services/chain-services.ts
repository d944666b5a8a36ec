import { partsInTurns } from "@leaderlab/clock";
import type { ChainBlock, Ledger, Outpoint } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { type MinedMatch, reorgSafetyLimit, toIndex } from "../notifier/tx-notifier.ts";
import { requestConfirmation, requestSpend } from "../notifier/watch-request.ts";
import { emptyStreamUntil } from "../streams/empty-stream.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** The size of a block header, and the offset of its timestamp. */
const headerLayout = { size: 80, timestampOffset: 68 } as const;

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
    const block =
      ledger.chain.blockOf(formatHash(hash)) ?? ledger.chain.staleBlocks.get(formatHash(hash));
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
  return implement(lnd.chainNotifier, {
    async *RegisterBlockEpochNtfn({ hash, height }, call) {
      const { ledger, streams } = getServices();
      const { tip, isSyncedToChain } = getNodeInfo();
      const newBlocks = streams.blocks.subscribe(call.signal);
      const bestHash = readHash(hash);
      if (bestHash !== "" && height !== 0 && ledger !== undefined) {
        for await (const missedBlocks of partsInTurns(listMissedBlocks(ledger, bestHash, height))) {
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
      if (num_confs < 1 || num_confs > reorgSafetyLimit)
        throw new LndError("confirmationCount", reorgSafetyLimit);
      if (height_hint === 0) throw new LndError("noHeightHint");
      const request = requestConfirmation(readHash(txid), script.toString("hex"));
      const { ledger, notifier } = getServices();
      if (!ledger || !notifier) return yield* emptyStreamUntil(call.signal);
      const options = { heightHint: height_hint, confirmations: num_confs };
      for await (const event of notifier.subscribe(request, options, call.signal)) {
        if (event === "reorg") yield { reorg: {} };
        else yield { conf: describeConfirmation(event, include_block ? ledger : undefined) };
      }
    },
    async *RegisterSpendNtfn({ outpoint, script, height_hint }, call) {
      if (script.length === 0) throw new LndError("noNotifierScript");
      if (height_hint === 0) throw new LndError("noHeightHint");
      const point = { txid: outpoint ? readHash(outpoint.hash) : "", index: outpoint?.index ?? 0 };
      const isZero = point.txid === "" && point.index === 0;
      const request = requestSpend(isZero ? undefined : point, script.toString("hex"));
      if (!outpoint && script[0] === 0x51 && script.length === 34)
        throw new LndError("taprootSpendWithoutOutpoint");
      const { notifier } = getServices();
      if (!notifier) return yield* emptyStreamUntil(call.signal);
      const options = { heightHint: height_hint };
      for await (const event of notifier.subscribe(request, options, call.signal))
        yield event === "reorg" ? { reorg: {} } : { spend: describeSpend(event) };
    },
  });
}

/** Pads or cuts bytes to a hash, as lnd does. Returns an empty string for the zero hash. */
function readHash(bytes: Uint8Array): string {
  const hash = Buffer.concat([bytes], 32);
  return hash.some((byte) => byte !== 0) ? formatHash(hash) : "";
}

/**
 * Returns the blocks that follow a client's best one, or its fork. For an unknown block, lnd sends
 * neither a backlog nor an error. Mirrors: lnd chainntnfs GetClientMissedBlocks.
 */
function listMissedBlocks({ chain }: Ledger, hash: string, height: number): readonly ChainBlock[] {
  const branch = chain.listStaleBranch({ hash });
  const isKnown = (branch[0] ?? chain.blockOf(hash))?.height === height;
  return isKnown && height <= chain.tip.height ? chain.blocksAfter(height - branch.length) : [];
}

/** With a ledger, the details include the whole block. */
function describeConfirmation(
  match: MinedMatch,
  ledger: Ledger | undefined,
): lnd.chainrpc.ConfDetailsInput {
  const { transaction, block } = match;
  return {
    raw_tx: transaction.raw,
    block_hash: hashToBytes(block.hash),
    block_height: block.height,
    tx_index: toIndex(match),
    ...(ledger && { raw_block: ledger.encode(block) }),
  };
}

function describeSpend(match: MinedMatch): lnd.chainrpc.SpendDetailsInput {
  const { transaction, inputIndex, block } = match;
  const spent = transaction.inputs[inputIndex] as Outpoint;
  return {
    spending_outpoint: { hash: hashToBytes(spent.txid), index: spent.index },
    raw_spending_tx: transaction.raw,
    spending_tx_hash: hashToBytes(transaction.txid),
    spending_input_index: inputIndex,
    spending_height: block.height,
  };
}
