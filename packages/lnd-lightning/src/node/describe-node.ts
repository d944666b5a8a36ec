import { ampInvoiceFeatures, describeFeatures } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { ChainTip } from "../chain/chain-tip.ts";
import { describeAddresses } from "../channels/announcement.ts";

/** The data behind GetInfo. */
export interface NodeFacts {
  /** The compressed public key, 66 hex digits. */
  readonly identityPubkey: string;
  /** `--alias`; empty: the start of the public key. */
  readonly alias: string;
  /** `--color` */
  readonly color: string;
  /** `--externalip` */
  readonly addresses?: readonly string[];
  /** The feature bits of its announcement. */
  readonly features: readonly number[];
  /** `--requireinterceptor` */
  readonly requiresInterceptor: boolean;
  readonly network: string;
  readonly tip: ChainTip;
  readonly isSyncedToChain: boolean;
  /** Unix seconds. */
  readonly startedAt: number;
  /** Whether the server behind the RPC server is running: SERVER_ACTIVE. */
  readonly isServing: boolean;
}

/** GetInfo's response, like that of an lnd that is not synced to a chain. */
export function describeNode(facts: NodeFacts): lnd.GetInfoResponseInput {
  return {
    identity_pubkey: facts.identityPubkey,
    alias: aliasOf(facts),
    color: facts.color.toLowerCase(),
    uris: (facts.addresses ?? []).map((address) => `${facts.identityPubkey}@${address}`),
    block_height: facts.tip.height,
    block_hash: facts.tip.hash,
    best_header_timestamp: facts.tip.timestamp,
    synced_to_chain: facts.isSyncedToChain,
    testnet: facts.network === "testnet",
    chains: [{ chain: "bitcoin", network: facts.network }],
    features: describeFeatures([...facts.features, ...ampInvoiceFeatures]),
    require_htlc_interceptor: facts.requiresInterceptor,
    wallet_synced: facts.tip.isWalletSynced,
    graph_cache_status: facts.isServing
      ? "GRAPH_CACHE_STATUS_LOADED"
      : "GRAPH_CACHE_STATUS_LOADING",
  };
}

/** The node's entry in its own graph. */
export function describeGraphNode(facts: NodeFacts): lnd.LightningNodeInput {
  return {
    last_update: facts.startedAt,
    addresses: describeAddresses(facts.addresses),
    pub_key: facts.identityPubkey,
    alias: aliasOf(facts),
    color: facts.color.toLowerCase(),
    features: describeFeatures(facts.features),
  };
}

function aliasOf({ alias, identityPubkey }: NodeFacts): string {
  return alias === "" ? identityPubkey.slice(0, 20) : alias;
}
