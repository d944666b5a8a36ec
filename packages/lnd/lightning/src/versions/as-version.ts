import { hasChange, LndError, type LndRelease, latestRelease } from "@leaderlab/lnd-node";
import { apiStatus, methodKey } from "@leaderlab/proto/lnd-history";
import { type Endpoint, mapMessages } from "@leaderlab/rpc";
import { behaviourChanges } from "./behaviour-changes.ts";
import { VersionSchema } from "./version-schema.ts";

/** Returns whether a release has a method, given its gRPC path. */
export function hasMethod(release: LndRelease, path: string): boolean {
  return apiStatus(methodKey(path), release) !== "absent";
}

/**
 * Adapts an endpoint to an lnd release. Handlers are written for the newest, so fields that the
 * release lacks are removed from requests and responses, and later changes of behaviour are undone.
 */
export function adaptToVersion(release: LndRelease, endpoint: Endpoint): Endpoint {
  const { method } = endpoint;
  const { requestType, responseType } = method;
  const { schema, routedMethod, changes, removals, isUnchanged } = findDifferences(release, method);
  const routedEndpoint = { ...endpoint, method: routedMethod };
  if (isUnchanged) return routedEndpoint;
  return mapMessages(routedEndpoint, () => ({
    request(original) {
      for (const change of removals) change.rejectRemoved?.(original);
      // Decoding fills in the defaults that handlers rely on.
      let request = method.decodeRequest(
        method.encodeRequest(schema.restrict(requestType, original)),
      );
      for (const change of changes) {
        if (change.request && change.applies?.(request)) request = change.request(request);
      }
      return withChannelList(request as OutgoingChannels);
    },
    response: (response) =>
      changes.reduce(
        (adapted, change) => change.response?.(adapted) ?? adapted,
        schema.restrict(responseType, response),
      ),
    async error(error) {
      if (!(error instanceof LndError)) return error;
      return changes.map((change) => change.error?.(error)).find(Boolean) ?? error;
    },
  }));
}

type Method = Endpoint["method"];
type Differences = ReturnType<typeof listDifferences>;

/** The differences by release and method, because every start of a node adapts every endpoint. */
const cachedDifferences = new WeakMap<LndRelease, WeakMap<Method, Differences>>();

function findDifferences(release: LndRelease, method: Method): Differences {
  const byMethod = cachedDifferences.get(release) ?? new WeakMap<Method, Differences>();
  const cached = byMethod.get(method);
  if (cached !== undefined) return cached;
  const differences = listDifferences(release, method);
  cachedDifferences.set(release, byMethod.set(method, differences));
  return differences;
}

/** Returns how a method in a release differs from the one that its handler was written for. */
function listDifferences(release: LndRelease, method: Method) {
  const schema = VersionSchema.of(release);
  const bindings = method.bindings.filter(
    ({ verb, path }) => apiStatus(`route ${verb} ${path}`, release) !== "absent",
  );
  return {
    schema,
    routedMethod: { ...method, bindings },
    changes: behaviourChanges.filter(
      (change) => change.method === method && !hasChange(release, change.id),
    ),
    removals: behaviourChanges.filter(
      (change) => change.method === method && change.rejectRemoved && hasChange(release, change.id),
    ),
    isUnchanged:
      release === latestRelease &&
      !schema.differs(method.requestType) &&
      !schema.differs(method.responseType),
  };
}

interface OutgoingChannels {
  readonly outgoing_chan_id?: string;
  readonly outgoing_chan_ids?: readonly string[];
}

/**
 * Moves the removed `outgoing_chan_id` into `outgoing_chan_ids`, for request types that have both.
 */
function withChannelList(request: OutgoingChannels): OutgoingChannels {
  const { outgoing_chan_id: channelId = "0", outgoing_chan_ids: list } = request;
  if (channelId === "0" || list === undefined) return request;
  if (list.length > 0) throw new LndError("channelAndChannels");
  return { ...request, outgoing_chan_ids: [channelId] };
}
