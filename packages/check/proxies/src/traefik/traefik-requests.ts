import {
  booleanAt,
  entriesAt,
  findEntry,
  isGrpcPort,
  itemsAt,
  macaroonHeaders,
  nodeAt,
  numberAt,
  type PooledServer,
  type ProxiedPool,
  type ProxySetting,
  textAt,
  withKeys,
  type YamlNode,
} from "@leaderlab/check-model";

/** Looks a middleware up by its name, without the provider. */
export type FindMiddleware = (name: string) => YamlNode | undefined;

/** Traefik ignores the case of keys. */
const inLowerCase = (node: YamlNode | undefined) =>
  node && withKeys(node, (key) => key.toLowerCase());

/** Reads a list of texts. Labels separate them with commas, and Kubernetes objects put each in `name`. */
function listTexts(node: YamlNode | undefined): readonly string[] {
  const items = node?.kind === "list" ? itemsAt(node) : [node];
  return items
    .flatMap((item) => (textAt(item) ?? textAt(item, "name"))?.split(",") ?? [])
    .map((text) => text.trim())
    .filter((text) => text !== "");
}

/** Returns the middlewares of a router or service by name, with those of its chains. */
function listMiddlewares(
  owner: YamlNode,
  find: FindMiddleware,
): ReadonlyMap<string, YamlNode | undefined> {
  const middlewares = new Map<string, YamlNode | undefined>();
  const add = (list: YamlNode | undefined) => {
    for (const reference of listTexts(list)) {
      const name = reference.replace(/@.*/, "");
      if (!middlewares.has(name)) middlewares.set(name, inLowerCase(find(name)));
    }
  };
  add(nodeAt(owner, "middlewares"));
  for (const middleware of middlewares.values()) add(nodeAt(middleware, "chain", "middlewares"));
  return middlewares;
}

/** Reads what the middlewares of a service, and of the routers that use it, do to an app's requests. */
export function readRequestSettings(
  { routers, service }: { readonly routers: readonly YamlNode[]; readonly service?: YamlNode },
  servers: readonly PooledServer[],
  find: FindMiddleware,
): Pick<ProxiedPool, "retry" | "macaroonRemoval"> {
  const list = (owner: YamlNode | undefined) =>
    owner === undefined ? [] : [...listMiddlewares(owner, find).values()];
  const header = macaroonHeaders[servers.some(({ port }) => isGrpcPort(port)) ? "grpc" : "rest"];
  const removals = routers.map((router) =>
    findMacaroonRemoval([...list(router), ...list(service)], header),
  );
  return {
    retry:
      findFailoverRetry(service) ??
      [...routers.filter(mayMatchPost), service].flatMap(list).map(findRetry).find(Boolean),
    macaroonRemoval: removals.every(Boolean) ? removals[0] : undefined,
  };
}

/** Returns whether an expression with these tests of the method, and no `!` or `||`, excludes POST. */
const excludesPost = (expression: string, methodTest: RegExp) =>
  methodTest.test(expression) && !/POST|!|\|\|/i.test(expression);

const mayMatchPost = (router: YamlNode) =>
  !excludesPost(textAt(router, "rule") ?? textAt(router, "match") ?? "", /\bMethod\(/);

/** The statuses that Traefik gives a request whose connection broke or timed out. */
const lateStatuses = [500, 502, 504];

const includesLateStatus = (ranges: YamlNode | undefined) =>
  listTexts(ranges).some((range) => {
    const [from = 0, to = from] = range.split("-").map(Number);
    return lateStatuses.some((status) => from <= status && status <= to);
  });

/** A failover service sends a request to its fallback after such a status, whatever the method. */
function findFailoverRetry(service: YamlNode | undefined): ProxySetting | undefined {
  const errors = findEntry(nodeAt(service, "failover"), "errors");
  if (errors === undefined || !includesLateStatus(nodeAt(errors.value, "status"))) return undefined;
  const fix = { advice: "Remove `errors`, so that only the health check selects the fallback." };
  return { name: "failover.errors", position: errors.keyPosition, fix };
}

function findRetry(middleware: YamlNode | undefined): ProxySetting | undefined {
  const expression = findEntry(nodeAt(middleware, "buffering"), "retryexpression");
  const text = textAt(expression?.value) ?? "";
  const retriesErrors = /IsNetworkError\(|ResponseCode\(\) *(?:>|== *50[024])/.test(text);
  const sparesPost = excludesPost(text, /RequestMethod\(\) *==/) || /!= *["`]POST/.test(text);
  if (expression !== undefined && retriesErrors && !sparesPost) {
    const fix = { advice: "Remove the `buffering` middleware, which also holds back streams." };
    return { name: "retryExpression", position: expression.keyPosition, fix };
  }
  const retry = nodeAt(middleware, "retry");
  const option = findEntry(retry, "retrynonidempotentmethod");
  // Without such a status, Traefik retries only a request that it has not sent.
  const hasLateStatus = includesLateStatus(nodeAt(retry, "status"));
  if (option === undefined || !booleanAt(option.value) || !hasLateStatus) return undefined;
  if (numberAt(retry, "attempts") === 1) return undefined;
  const fix = { advice: "Remove `retryNonIdempotentMethod`." };
  return { name: "retryNonIdempotentMethod", position: option.keyPosition, fix };
}

function findMacaroonRemoval(
  middlewares: readonly (YamlNode | undefined)[],
  header: string,
): ProxySetting | undefined {
  const entries = middlewares
    .flatMap((middleware) => entriesAt(middleware, "headers", "customrequestheaders"))
    .filter(({ key }) => key === header);
  const [first] = entries;
  if (first === undefined || entries.some(({ value }) => textAt(value))) return undefined;
  return { name: "customRequestHeaders", position: first.keyPosition };
}
