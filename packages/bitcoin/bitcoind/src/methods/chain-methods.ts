import { bytesToHex, getMedianTime, type Ledger } from "@leaderlab/ledger";
import { minSatPerKvb } from "../mempool/accept.ts";
import { checkEstimateRequest, readHash } from "../protocol/arguments.ts";
import { toBitcoins } from "../protocol/json.ts";
import { notSimulated, RpcError } from "../protocol/rpc-error.ts";
import { formatUsage, isMethodName, type MethodName, signatures } from "../protocol/signatures.ts";
import { countConfirmations } from "../wallet/wallet.ts";
import { findBlock, readBlock } from "./branches.ts";
import {
  describeBlock,
  describeHeader,
  describeTransaction,
  getChainWork,
  regtestWork,
} from "./describe-chain.ts";
import type { Handlers } from "./handlers.ts";

const maxAddedNodes = 1000;
const genesisCoinbase = "4a5e1e4baab89f3a32518a88c31bc87f618f76673e2cc77ab2127b7afdeda33b";

/** Returns the lab's fee estimate in satoshis per 1,000 vbytes. */
export function estimateSatPerKvb({ fees }: Ledger): bigint {
  return BigInt(Math.round((fees.rate ?? 1) * 1000));
}

/** The methods that need no wallet. */
export const chainMethods = {
  getblockcount: (_args, { ledger }) => ledger.chain.tip.height,
  getbestblockhash: (_args, { ledger }) => ledger.chain.tip.hash,
  getblockhash({ height }, { ledger }) {
    const block = ledger.chain.blockAt(height);
    if (block === undefined) throw new RpcError("invalidParameter", "Block height out of range");
    return block.hash;
  },
  getblockchaininfo(_args, { ledger }) {
    const { height, hash, timestamp } = ledger.chain.tip;
    return {
      chain: "regtest",
      blocks: height,
      headers: height,
      bestblockhash: hash,
      ...regtestWork,
      time: timestamp,
      mediantime: getMedianTime(ledger.chain, height),
      verificationprogress: 1,
      initialblockdownload: false,
      chainwork: getChainWork(height),
      size_on_disk: 0,
      pruned: false,
      warnings: [],
    };
  },
  getblock({ blockhash, verbosity = 1 }, { ledger }) {
    const block = readBlock(ledger.chain, blockhash, "blockhash");
    return verbosity <= 0
      ? bytesToHex(ledger.encode(block))
      : describeBlock(ledger, block, verbosity);
  },
  getblockheader({ blockhash, verbose = true }, { ledger }) {
    const block = readBlock(ledger.chain, blockhash, "hash");
    return verbose ? describeHeader(ledger, block) : bytesToHex(block.header);
  },
  getrawtransaction({ txid, verbosity = 0, blockhash }, { ledger }) {
    const { chain } = ledger;
    const id = readHash(txid, "parameter 1");
    if (id === genesisCoinbase) {
      throw new RpcError(
        "invalidAddressOrKey",
        "The genesis block coinbase is not considered an ordinary transaction and cannot be retrieved",
      );
    }
    const given =
      blockhash === undefined ? undefined : findBlock(chain, readHash(blockhash, "parameter 3"));
    if (blockhash !== undefined && !given)
      throw new RpcError("invalidAddressOrKey", "Block hash not found");
    const transaction = given
      ? given.transactions.find((tx) => tx.txid === id)
      : chain.transaction(id);
    if (transaction === undefined) {
      const problem = given
        ? "No such transaction found in the provided block"
        : "No such mempool or blockchain transaction";
      throw new RpcError(
        "invalidAddressOrKey",
        `${problem}. Use gettransaction for wallet transactions.`,
      );
    }
    if (verbosity <= 0) return bytesToHex(transaction.raw);
    const block = given ?? chain.blockAt(chain.transaction(id)?.height ?? -1);
    const isStale = chain.staleBlocks.has(block?.hash ?? "");
    const hasPrevouts = verbosity > 1 && block !== undefined;
    return {
      in_active_chain: given && !isStale,
      ...describeTransaction(ledger, transaction, { hasFee: hasPrevouts, hasPrevouts }),
      blockhash: block?.hash,
      ...(isStale && { confirmations: 0 }),
      ...(block &&
        !isStale && {
          confirmations: countConfirmations(ledger, block),
          time: block.timestamp,
          blocktime: block.timestamp,
        }),
    };
  },
  estimatesmartfee({ conf_target, estimate_mode }, { ledger }) {
    checkEstimateRequest(conf_target, estimate_mode);
    return { feerate: toBitcoins(estimateSatPerKvb(ledger)), blocks: Math.max(2, conf_target) };
  },
  addnode({ node, command }, { addedNodes }) {
    if (command === "remove") {
      if (addedNodes.delete(node)) return;
      throw new RpcError(
        "nodeNotAdded",
        "Error: Node could not be removed. It has not been added previously.",
      );
    }
    if (command === "onetry") return;
    if (command !== "add") throw new RpcError("misc", formatUsage("addnode"));
    if (addedNodes.has(node)) throw new RpcError("nodeAlreadyAdded", "Error: Node already added");
    if (addedNodes.size >= maxAddedNodes)
      throw notSimulated(`more than ${maxAddedNodes} added nodes`);
    addedNodes.add(node);
  },
  getconnectioncount: () => 0,
  getpeerinfo: () => [],
  getnetworkinfo: () => ({
    version: 300_000,
    subversion: "/Satoshi:30.0.0(leaderlab)/",
    protocolversion: 70_016,
    localservices: "0000000000000009",
    localservicesnames: ["NETWORK", "WITNESS"],
    localrelay: true,
    timeoffset: 0,
    networkactive: true,
    connections: 0,
    connections_in: 0,
    connections_out: 0,
    networks: [],
    relayfee: toBitcoins(minSatPerKvb),
    incrementalfee: toBitcoins(minSatPerKvb),
    localaddresses: [],
    warnings: [],
  }),
  help({ command }) {
    if (!command) return (Object.keys(signatures) as MethodName[]).map(formatUsage).join("\n");
    return isMethodName(command) ? formatUsage(command) : `help: unknown command: ${command}`;
  },
} satisfies Partial<Handlers>;
