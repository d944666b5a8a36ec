import { hasChange, LndError, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { schnorr } from "@noble/curves/secp256k1.js";
import { describeScript } from "../chain/script.ts";
import { compactSize } from "../encoding/compact-size.ts";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import type { HandlerDeps } from "./handler-deps.ts";

const hashBytes = 32;
const maxImported = 100_000;

/**
 * Returns the handler for ImportTapscript, which adds a taproot address to the `imported` account.
 */
export function tapscriptHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    ImportTapscript(request) {
      const { coins, network } = getServices();
      const { internal_public_key: internalKey, full_key_only } = request;
      const point = wrapError("invalidInternalKey", () => {
        if (internalKey.length !== hashBytes)
          throw new LndError("schnorrKeyLength", internalKey.length);
        return parsePublicKey(Buffer.concat([Buffer.of(2), internalKey]));
      });
      const key = full_key_only
        ? internalKey.toString("hex")
        : outputKey(point, readMerkleRoot(request));
      const script = `5120${key}`;
      if (coins.watches(script) && !hasChange(getServices().release, "newWallet"))
        throw new LndError("scriptImported", key);
      if (!coins.watches(script) && coins.imported.size >= maxImported)
        throw new LndError("notSimulated", `importing more than ${maxImported} scripts`);
      coins.importScript(script);
      return { p2tr_address: describeScript(script, network).address };
    },
  };
}

/** Returns the tweaked output key in hex. Mirrors: BIP 341. */
function outputKey(internalKey: Buffer, root: Buffer): string {
  const { Point } = schnorr;
  const tweak = BigInt(`0x${hash("TapTweak", internalKey.subarray(1), root).toString("hex")}`);
  return Point.fromBytes(internalKey).add(Point.BASE.multiply(tweak)).toHex(true).slice(2);
}

function readMerkleRoot({
  full_tree,
  partial_reveal,
  root_hash_only,
}: lnd.walletrpc.ImportTapscriptRequest): Buffer {
  if (full_tree?.all_leaves.length) return treeRoot(full_tree.all_leaves.map(leafHash));
  if (root_hash_only?.length) return root_hash_only;
  if (partial_reveal === undefined) throw new LndError("invalidTapscript");
  const { revealed_leaf: leaf, full_inclusion_proof: proof } = partial_reveal;
  if (leaf === null) throw new LndError("noRevealedLeaf");
  if (proof.length % hashBytes !== 0)
    throw new LndError("inclusionProofLength", proof.length % hashBytes);
  let root = leafHash(leaf);
  for (let i = 0; i < proof.length; i += hashBytes) {
    root = branchHash([root, proof.subarray(i, i + hashBytes)]);
  }
  return root;
}

/**
 * Computes a script tree's root. Leaves are paired, a leftover leaf joins the last pair, and the
 * branches are merged through a queue. Mirrors: btcd AssembleTaprootScriptTree.
 */
function treeRoot(leaves: readonly Buffer[]): Buffer {
  if (leaves.length === 1) return leaves[0] as Buffer;
  const queue: Buffer[] = [];
  for (let i = 0; i < leaves.length; i += 2) {
    const pair = leaves.slice(i, i + 2);
    queue.push(branchHash(pair.length === 2 ? pair : [...queue.splice(-1), ...pair]));
  }
  for (let i = 0; i + 1 < queue.length; i += 2) queue.push(branchHash(queue.slice(i, i + 2)));
  return queue.at(-1) as Buffer;
}

function leafHash({ leaf_version, script }: lnd.walletrpc.TapLeaf): Buffer {
  return hash("TapLeaf", Buffer.of(leaf_version), compactSize(script), script);
}

function branchHash(pair: readonly Buffer[]): Buffer {
  return hash("TapBranch", ...pair.toSorted(Buffer.compare));
}

function hash(tag: string, ...chunks: readonly Buffer[]): Buffer {
  return Buffer.from(schnorr.utils.taggedHash(tag, ...chunks));
}
