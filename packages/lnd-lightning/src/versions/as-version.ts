import { isOlder, LndError } from "@leaderlab/lnd-node";
import { apiStatus, methodKey } from "@leaderlab/proto/lnd-history";
import { type Endpoint, mapMessages } from "@leaderlab/rpc";
import { behaviourChanges } from "./behaviour-changes.ts";
import { VersionSchema } from "./version-schema.ts";

/** Returns whether a version has a method, given its gRPC path. */
export function hasMethod(version: string, path: string): boolean {
  return apiStatus(methodKey(path), version) !== "absent";
}

/**
 * Adapts an endpoint to an lnd version. Handlers are written for master, so fields that the version
 * lacks are removed from requests and responses.
 */
export function adaptToVersion(version: string, endpoint: Endpoint): Endpoint {
  const { method } = endpoint;
  const { requestType, responseType } = method;
  const schema = VersionSchema.of(version);
  const bindings = method.bindings.filter(
    ({ verb, path }) => apiStatus(`route ${verb} ${path}`, version) !== "absent",
  );
  const routedEndpoint = { ...endpoint, method: { ...method, bindings } };
  const changes = behaviourChanges.filter(
    (change) => change.method === method && isOlder(version, change.since),
  );
  if (version === "master" && !schema.differs(requestType) && !schema.differs(responseType))
    return routedEndpoint;
  return mapMessages(routedEndpoint, () => ({
    request(original) {
      // Decoding fills in the defaults that handlers rely on.
      let request = method.decodeRequest(
        method.encodeRequest(schema.restrict(requestType, original)),
      );
      for (const change of changes)
        if (change.applies(request)) request = change.emulateOlderVersion(request);
      return withChannelList(request as OutgoingChannels);
    },
    response: (response) => schema.restrict(responseType, response),
  }));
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
