import type { EdgeProbability } from "@leaderlab/ledger";
import { LndError, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { missingFeature, readVertex, requiresUnknownFeature } from "../../htlc/check-limits.ts";
import { readRecords } from "../../htlc/custom-records.ts";
import { readAmountMsat } from "../../invoices/invoice-terms.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { readBlindedPath } from "../../payment-request/blinded-path-field.ts";
import { checkRouteHints } from "../../payment-request/route-hints.ts";
import { describeRoute } from "../../payments/describe-payment.ts";
import type { Pathfinder, RouteQuery } from "../../routing/pathfinder.ts";

/** Implements Lightning.QueryRoutes. */
export async function queryRoutes(
  services: NodeServices,
  request: lnd.QueryRoutesRequest,
): Promise<lnd.QueryRoutesResponseInput> {
  const { source_pub_key, last_hop_pubkey, time_pref } = request;
  const from = source_pub_key === "" ? services.identity : readVertex(readHex(source_pub_key));
  const amountMsat = readAmountMsat(request.amt, request.amt_msat);
  const maxBlocks =
    from === services.identity ? services.channelSettings.maxTimeLockDelta : Infinity;
  const cltvLimit = request.cltv_limit || maxBlocks;
  if (cltvLimit > maxBlocks) throw new LndError("totalTimeLock", cltvLimit, maxBlocks);
  const target = readTarget(request, from, services.channelSettings.policy.timeLockDelta);
  if (cltvLimit <= target.finalCltvDelta)
    throw new LndError("cltvLimitTooSmall", cltvLimit, target.finalCltvDelta);
  const features = readDestFeatures(request);
  const estimator = createEstimator(services, request);
  if (requiresUnknownFeature(features)) throw new LndError("routeFeatureUnknown");
  if (missingFeature(features) !== undefined) throw new LndError("routeFeatureMissing");
  if (!(Math.abs(time_pref) <= 1)) throw new LndError("timePreferenceRange");
  const { route, probability } = await requireRoute(services.paths, {
    ...target,
    from,
    amountMsat,
    cltvLimit,
    feeMsat: String(readFeeLimit(request.fee_limit, amountMsat)),
    firstChannels: request.outgoing_chan_ids,
    lastHop: last_hop_pubkey.length === 0 ? "" : readVertex(last_hop_pubkey),
    records: readRecords(request.dest_custom_records, "customRecordType"),
    timePreference: time_pref,
    probability: estimator,
  });
  const routes = [describeRoute({ ...route, source: from }, services.routeViewer)];
  return { routes, success_prob: probability };
}

/** Finds a route, or rejects with an `LndError`. */
export async function requireRoute(paths: Pathfinder, query: RouteQuery) {
  const found = await paths.find(query);
  if (typeof found !== "string") return found;
  throw new LndError(found === "FAILURE_REASON_NO_ROUTE" ? "noRoute" : "insufficientBalance");
}

/**
 * Returns the fee limit. The default is 100% for a small amount, and otherwise 5%. Mirrors:
 * lnrpc.CalculateFeeLimit.
 */
function readFeeLimit(limit: lnd.FeeLimit | null, amountMsat: bigint): bigint {
  if (limit?.fixed_msat !== undefined) return BigInt(limit.fixed_msat);
  if (limit?.fixed !== undefined) return BigInt(limit.fixed) * 1000n;
  if (limit?.percent !== undefined) return (amountMsat * BigInt(limit.percent)) / 100n;
  return amountMsat <= 1_000_000n ? amountMsat : amountMsat / 20n;
}

/**
 * Returns the destination's features. If the request has blinded paths, their features are used.
 */
function readDestFeatures(request: lnd.QueryRoutesRequest): readonly lnd.FeatureBit[] {
  const paths = request.blinded_payment_paths;
  const featureSets = new Set(paths.map(({ features }) => [...new Set(features)].sort().join()));
  if (featureSets.size > 1) throw new LndError("blindedFeaturesDiffer");
  return paths[0]?.features ?? request.dest_features;
}

function readTarget(
  request: lnd.QueryRoutesRequest,
  from: string,
  defaultCltvDelta: number,
): Pick<RouteQuery, "to" | "finalCltvDelta" | "hints" | "blindedPaths"> {
  const { pub_key, route_hints, final_cltv_delta } = request;
  if (request.blinded_payment_paths.length === 0) {
    return {
      to: readVertex(readHex(pub_key)),
      hints: checkRouteHints(route_hints),
      finalCltvDelta: final_cltv_delta & 0xffff || defaultCltvDelta,
    };
  }
  if (pub_key !== "") throw new LndError("blindedWithTarget", Buffer.from(pub_key).toString("hex"));
  if (route_hints.length > 0) throw new LndError("blindedWithHints");
  if (final_cltv_delta !== 0) throw new LndError("blindedWithDelta");
  const blindedPaths = request.blinded_payment_paths.map(readBlindedPath);
  if (blindedPaths.some(({ hops }) => hops[0]?.node === from))
    throw new LndError("selfIntroduction");
  return { to: "", finalCltvDelta: 0, blindedPaths };
}

/**
 * Creates the probability estimator for a request. Ignored nodes and pairs get probability 0.
 * Ignoring an edge ignores its whole node pair.
 */
function createEstimator(
  { ledger, missionControl }: NodeServices,
  request: lnd.QueryRoutesRequest,
): EdgeProbability {
  const nodes = new Set(request.ignored_nodes.map(readVertex));
  const pairs = new Set(
    request.ignored_pairs.map(({ from, to }) => readVertex(from) + readVertex(to)),
  );
  for (const { channel_id, direction_reverse } of request.ignored_edges) {
    const terms = ledger?.channelOf(channel_id)?.terms;
    const ends = terms ? [terms.funder, terms.fundee].sort() : [];
    pairs.add((direction_reverse ? ends.reverse() : ends).join(""));
  }
  return (edge, amountMsat) => {
    if (nodes.has(edge.from) || pairs.has(edge.from + edge.to)) return 0;
    return request.use_mission_control ? missionControl.probability(edge, amountMsat) : 1;
  };
}
