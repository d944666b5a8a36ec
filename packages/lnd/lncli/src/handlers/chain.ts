import { decodeBlock } from "@leaderlab/ledger/wire";
import { chainKit } from "@leaderlab/proto/lnd";
import { parseInteger, requireArguments } from "../core/argument.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndFormat, callAndPrint } from "./call-and-print.ts";
import { formatTxid, parseHash } from "./chain-arguments.ts";

const { methods } = chainKit;
type Block = ReturnType<typeof decodeBlock>;

/** `lncli chain getbestblock` */
export const runGetBestBlock = callAndFormat(
  methods.GetBestBlock,
  () => ({}),
  ({ block_hash, block_height }) => ({ block_hash: formatTxid(block_hash), block_height }),
);

/** `lncli chain getblockhash` */
export const runGetBlockHash = callAndFormat(
  methods.GetBlockHash,
  ({ flags, args, showHelp }) => {
    if (args.length + flags.count !== 1) return showHelp();
    return {
      block_height: String(args[0] === undefined ? flags.integer("height") : parseInteger(args[0])),
    };
  },
  ({ block_hash }) => ({ block_hash: formatTxid(block_hash) }),
);

/** `lncli chain getblockheader` */
export const runGetBlockHeader = callAndPrint(
  () => methods.GetBlockHeader,
  ({ args: [hash], showHelp }) =>
    hash === undefined ? showHelp() : { block_hash: parseHash(hash) },
);

/** `lncli chain getblock`, which prints the fields of btcd's wire.MsgBlock. */
export const runGetBlock = callAndFormat(
  methods.GetBlock,
  (call) => ({ block_hash: parseHash(requireArguments(call, "hash").hash) }),
  ({ raw_block }, { flags }) => {
    const block = parseBlock(raw_block);
    const Header = {
      Version: block.version,
      PrevBlock: block.previousHash,
      MerkleRoot: block.merkleRoot,
      Timestamp: new Date(block.unixSeconds * 1000).toISOString().replace(".000", ""),
      Bits: block.bits,
      Nonce: block.nonce,
    };
    if (!flags.isSet("verbose")) return Header;
    return { Header, Transactions: block.transactions.map(formatTransaction) };
  },
);

function parseBlock(raw: Buffer): Block {
  try {
    return decodeBlock(raw);
  } catch {
    throw new LncliError(lncliTexts.unexpectedEnd);
  }
}

function formatTransaction(transaction: Block["transactions"][number]) {
  const toBase64 = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");
  return {
    Version: transaction.version,
    TxIn: transaction.inputs.map((input, index) => ({
      PreviousOutPoint: { Hash: Buffer.from(input.txid).toString("hex"), Index: input.index },
      SignatureScript: toBase64(input.finalScriptSig),
      Witness: transaction.witnesses?.[index]?.map(toBase64) ?? null,
      Sequence: input.sequence,
    })),
    TxOut: transaction.outputs.map(({ amount, script }) => ({
      Value: Number(amount),
      PkScript: toBase64(script),
    })),
    LockTime: transaction.lockTime,
  };
}
