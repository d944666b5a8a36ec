import {
  booleanAt,
  entriesAt,
  findEntry,
  itemsAt,
  joinScalars,
  macaroonHeaders,
  nodeAt,
  type ProxiedPool,
  type ProxySetting,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import type { EnvoyRoute } from "./envoy-traffic.ts";

/** Reads what the routes to a cluster do to an app's requests. */
export function readRequestSettings(
  routes: readonly EnvoyRoute[],
  isRest: boolean,
): Pick<ProxiedPool, "retry" | "macaroonRemoval" | "webSocketRefusal"> {
  const refusesWebSockets = isRest && !routes.some(upgradesToWebSocket);
  const [first] = routes;
  return {
    retry: routes.map(findRetry).find(Boolean),
    macaroonRemoval: routes.map((route) => findMacaroonRemoval(route, isRest)).find(Boolean),
    webSocketRefusal:
      first !== undefined && refusesWebSockets
        ? { name: "a route without upgrade_configs", position: first.route.position }
        : undefined,
  };
}

/** The conditions of `retry_on` that include a connection that broke after the request was sent. */
const lateConditions = /^(?:5xx|gateway-error|reset)$/;
/** The conditions that depend on the status of lnd's response. */
const statusConditions =
  /^(?:cancelled|deadline-exceeded|internal|unavailable|retriable-status-codes)$/;

function findRetry({ route, scopes: [entry, host] }: EnvoyRoute): ProxySetting | undefined {
  const policy = nodeAt(route, "retry_policy") ?? nodeAt(host, "retry_policy");
  const conditions = (textAt(policy, "retry_on") ?? "").split(",").map((text) => text.trim());
  const late = conditions.find((text) => lateConditions.test(text));
  const found = late ?? conditions.find((text) => statusConditions.test(text));
  const position = findEntry(policy, "retry_on")?.keyPosition;
  // A request must match all of a route's headers, but only one of a policy's.
  const retriable = itemsAt(policy, "retriable_request_headers");
  const sparesPost =
    itemsAt(entry, "match", "headers").some(excludesPost) ||
    (retriable.length > 0 && retriable.every(excludesPost));
  if (textAt(policy, "num_retries") === "0" || sparesPost) return undefined;
  if (found === undefined || position === undefined) return undefined;
  const name = `retry_on: ${found}`;
  if (late === undefined)
    return { name, position, condition: "lnd returns such a status for a write that it has begun" };
  const mayBeLimited = retriable.length > 0 && !retriable.some(isAboutMethod);
  return { name, position, ...(mayBeLimited && { condition: "a write has a retriable header" }) };
}

const isAboutMethod = (matcher: YamlNode) => textAt(matcher, "name") === ":method";

function excludesPost(matcher: YamlNode): boolean {
  const value = entriesAt(matcher).find(({ key }) => /^(?!invert|present)\w+_match$/.test(key));
  if (!isAboutMethod(matcher) || value === undefined) return false;
  return /POST/i.test(joinScalars(value.value)) === (booleanAt(matcher, "invert_match") === true);
}

function findMacaroonRemoval({ scopes }: EnvoyRoute, isRest: boolean): ProxySetting | undefined {
  const header = macaroonHeaders[isRest ? "rest" : "grpc"];
  const addsOwn = scopes
    .flatMap((scope) => itemsAt(scope, "request_headers_to_add"))
    .some((item) => textAt(item, "header", "key")?.toLowerCase() === header);
  const removal = scopes
    .flatMap((scope) => itemsAt(scope, "request_headers_to_remove"))
    .find((item) => textAt(item)?.toLowerCase() === header);
  if (removal === undefined || addsOwn) return undefined;
  return { name: "request_headers_to_remove", position: removal.position };
}

const upgradesToWebSocket = ({ route, manager }: EnvoyRoute) =>
  [route, manager]
    .flatMap((scope) => itemsAt(scope, "upgrade_configs"))
    .some((item) => textAt(item, "upgrade_type")?.toLowerCase() === "websocket");
