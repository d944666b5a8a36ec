import { LndError } from "@leaderlab/lnd-node";
import { publicKeyOf } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import { readVertex } from "../htlc/check-limits.ts";
import { type BlindedPathOptions, findRelays } from "../invoices/blinded-paths.ts";
import { maskHop } from "../routing/blinded-route.ts";
import type { MessagePath } from "./message-path.ts";
import type { Offer } from "./offer.ts";

type PathLimits = ReturnType<typeof readPathLimits>;
type PathDeps = Pick<BlindedPathOptions, "identity" | "ledger" | "random">;

const maxHops = 10;
const maxPaths = 255;
const onionMessagesBit = 39;

/** Combines a request's settings with the node's. Throws an `LndError` if they are invalid. */
export function readPathLimits(
  config: lnd.BlindedPathConfig | null,
  defaults: BlindedPathOptions["blinding"],
) {
  const {
    min_num_real_hops: realHops = Math.max(1, defaults.minRealHops),
    num_hops: hops = defaults.hops,
    max_num_paths: paths = defaults.maxPaths,
  } = config ?? {};
  try {
    if (config?.incoming_channel_list.length)
      throw new Error("offer paths do not support incoming_channel_list");
    if (realHops === 0) {
      throw new Error(
        "the minimum number of real hops of an offer path must be at least 1, because a path that starts at the node names it",
      );
    }
    if (hops > maxHops)
      throw new Error(
        `the number of hops (${hops}) of an offer path cannot be greater than ${maxHops}`,
      );
    if (realHops > hops) {
      throw new Error(
        `the minimum number of real hops (${realHops}) is greater than the number of hops (${hops}) of an offer path`,
      );
    }
    if (paths === 0 || paths > maxPaths)
      throw new Error(`the maximum number of offer paths (${paths}) is not in [1, ${maxPaths}]`);
    const omitted = config?.node_omission_list.map(readVertex) ?? [];
    return { realHops, hops, maxPaths: paths, omitted, incomingChannels: [] };
  } catch (error) {
    throw new LndError("offerPathConfig", (error as Error).message);
  }
}

/**
 * Builds an offer's paths: the shortest one through each neighbour. Throws an `LndError` if there
 * are none. As in an invoice's blinded paths, a hop's data is masked and not encrypted.
 */
export function buildOfferPaths(deps: PathDeps, limits: PathLimits): MessagePath[] {
  const candidates = findRelays({ ...deps, amountMsat: 0n }, limits, onionMessagesBit);
  const byNeighbour = Map.groupBy(candidates, (relays) => relays.at(-1)?.node);
  if (byNeighbour.size === 0) throw new LndError("noOfferPaths");
  const randomKey = () => publicKeyOf(deps.random.nextBytes(32));
  return [...byNeighbour.values()].slice(0, limits.maxPaths).map(([relays = []]) => {
    // The hops after the relays are dummies at the payee.
    const getNode = (position: number) =>
      Buffer.from(relays[position]?.node ?? deps.identity, "hex");
    const blindingPoint = randomKey();
    const hops = Array.from({ length: limits.hops + 1 }, (_, position) => ({
      node: randomKey(),
      data: maskHop(getNode(position + 1), blindingPoint.toString("hex"), position),
    }));
    return { introduction: getNode(0), blindingPoint, hops };
  });
}

/** Returns the public key of the node behind an offer. It is meaningless for a real node's paths. */
export function findOfferPayee({ issuerId, paths: [path] = [] }: Offer): string {
  if (issuerId !== undefined || path === undefined) return issuerId?.toString("hex") ?? "";
  const { hops, blindingPoint } = path;
  const data = hops.at(-1)?.data ?? Buffer.alloc(0);
  return maskHop(data, blindingPoint.toString("hex"), hops.length - 1).toString("hex");
}
