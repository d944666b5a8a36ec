import { ampInvoiceFeatures, describeFeatures } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { ChainTip } from "../chain/chain-tip.ts";
import { describeAddresses } from "../channels/announcement.ts";

/** The values that GetInfo reports. */
export interface NodeInfo {
  /** The compressed public key, 66 hex digits. */
  readonly identityPubkey: string;
  /** `--alias`. If it is empty, GetInfo reports the start of the public key. */
  readonly alias: string;
  /** `--color` */
  readonly color: string;
  /** `--externalip` */
  readonly addresses?: readonly string[];
  /** The feature bits that the node announces. */
  readonly features: readonly number[];
  /** `--requireinterceptor` */
  readonly requiresInterceptor: boolean;
  /** `--store-final-htlc-resolutions` */
  readonly storesFinalHtlcs?: boolean | undefined;
  readonly network: string;
  readonly tip: ChainTip;
  readonly isSyncedToChain: boolean;
  /** When the process started, in Unix seconds. */
  readonly startedAt: number;
  /** Whether the node is in SERVER_ACTIVE. */
  readonly isServing: boolean;
}

/** Builds the parts of the GetInfo response that do not depend on a ledger. */
export function describeNode(info: NodeInfo): lnd.GetInfoResponseInput {
  return {
    identity_pubkey: info.identityPubkey,
    alias: displayAlias(info),
    color: info.color.toLowerCase(),
    uris: (info.addresses ?? []).map((address) => `${info.identityPubkey}@${address}`),
    block_height: info.tip.height,
    block_hash: info.tip.hash,
    best_header_timestamp: info.tip.timestamp,
    synced_to_chain: info.isSyncedToChain,
    testnet: info.network === "testnet",
    chains: [{ chain: "bitcoin", network: info.network }],
    features: describeFeatures([...info.features, ...ampInvoiceFeatures]),
    require_htlc_interceptor: info.requiresInterceptor,
    store_final_htlc_resolutions: info.storesFinalHtlcs ?? false,
    wallet_synced: info.tip.isWalletSynced,
    graph_cache_status: info.isServing ? "GRAPH_CACHE_STATUS_LOADED" : "GRAPH_CACHE_STATUS_LOADING",
  };
}

/** Builds the node's entry in its own graph. */
export function describeGraphNode(info: NodeInfo): lnd.LightningNodeInput {
  return {
    last_update: info.startedAt,
    addresses: describeAddresses(info.addresses),
    pub_key: info.identityPubkey,
    alias: displayAlias(info),
    color: info.color.toLowerCase(),
    features: describeFeatures(info.features),
  };
}

function displayAlias({ alias, identityPubkey }: NodeInfo): string {
  return alias === "" ? identityPubkey.slice(0, 20) : alias;
}
