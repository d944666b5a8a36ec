import { type NodeContext, setupCallKey } from "@leaderlab/lnd-node";
import { type Endpoint, mapMessages } from "@leaderlab/rpc";
import type { BackendClient } from "../chain/backend-client.ts";

const bestBlock = ["getblockchaininfo"] as const;
const feeEstimate = ["estimatesmartfee"] as const;
const broadcast = ["sendrawtransaction"] as const;

/**
 * The first request to bitcoind of each call that needs one, and the text before its error. See
 * test/real-cluster/lost-backend for the calls that were recorded; the others follow lnd's source.
 */
const requestsByMethod: Readonly<Record<string, readonly [method: string, context?: string]>> = {
  "/lnrpc.Lightning/GetInfo": [...bestBlock, "unable to get best block info: "],
  "/lnrpc.Lightning/PendingChannels": bestBlock,
  "/lnrpc.Lightning/QueryRoutes": bestBlock,
  "/lnrpc.Lightning/OpenChannel": bestBlock,
  "/lnrpc.Lightning/OpenChannelSync": bestBlock,
  "/lnrpc.Lightning/BatchOpenChannel": bestBlock,
  "/lnrpc.Lightning/CloseChannel": bestBlock,
  "/lnrpc.Lightning/AbandonChannel": bestBlock,
  "/lnrpc.Lightning/EstimateFee": feeEstimate,
  "/lnrpc.Lightning/SendCoins": broadcast,
  "/lnrpc.Lightning/SendMany": broadcast,
  "/routerrpc.Router/BuildRoute": bestBlock,
  "/routerrpc.Router/EstimateRouteFee": bestBlock,
  "/walletrpc.WalletKit/BumpFee": [...bestBlock, "unable to retrieve current height: "],
  "/walletrpc.WalletKit/EstimateFee": feeEstimate,
  "/walletrpc.WalletKit/PublishTransaction": broadcast,
  "/walletrpc.WalletKit/SendOutputs": broadcast,
  "/chainrpc.ChainKit/GetBestBlock": bestBlock,
  "/chainrpc.ChainKit/GetBlockHash": ["getblockhash"],
  "/chainrpc.ChainKit/GetBlockHeader": ["getblockheader"],
  "/chainrpc.ChainKit/GetBlock": ["getblock"],
};

/** Makes an endpoint wait for bitcoind, and fail without it, if lnd's handler does. A lab's own calls don't. */
export function withBackendRequest(
  endpoint: Endpoint,
  getClient: () => BackendClient | undefined,
): Endpoint {
  const request = requestsByMethod[endpoint.method.path];
  if (request === undefined) return endpoint;
  const [method, context] = request;
  return mapMessages(endpoint, async (call) => {
    if (call.metadata(setupCallKey).length > 0) return {};
    const reply = getClient()?.request(method, context, call.signal);
    // Without an estimate, lnd falls back on a fixed fee rate.
    await (request === feeEstimate ? reply?.catch(() => call.signal.throwIfAborted()) : reply);
    return {};
  });
}

/** Shuts the node down if the health check of its chain backend fails. Never rejects. */
export async function watchBackend(
  client: BackendClient,
  { config: { chainCheck }, log, requestShutdown }: NodeContext,
): Promise<void> {
  if (chainCheck.attempts === 0) return;
  try {
    await client.waitForFailedCheck(chainCheck);
  } catch {
    // The node is shutting down anyway.
    return;
  }
  log("CRT", "SRVR", `Health check: chain backend failed after ${chainCheck.attempts} calls`);
  requestShutdown("chainCheck");
}
