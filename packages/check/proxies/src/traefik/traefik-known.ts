import {
  entriesAt,
  nodeAt,
  textAt,
  type UnknownSetting,
  type YamlNode,
} from "@leaderlab/check-model";
import { controlHeaders, type KnownFields, listUnknownFields } from "../common/known-settings.ts";
import {
  type FindMiddleware,
  inLowerCase,
  listMiddlewares,
  listTexts,
} from "./traefik-requests.ts";

const middlewareFields: KnownFields = {
  [`chain basicAuth digestAuth forwardAuth ipAllowList ipWhiteList rateLimit inFlightReq inFlightConn
    redirectScheme redirectRegex stripPrefix stripPrefixRegex replacePathRegex passTLSClientCert
    grpcWeb contentType`]: true,
  headers: { customRequestHeaders: { [controlHeaders]: false, "*": true }, "*": true },
  // Without `retryNonIdempotentMethod`, Traefik does not repeat a POST that it has sent.
  retry: {
    "attempts initialInterval timeout status disableRetryOnNetworkError maxRequestBodyBytes": true,
    retryNonIdempotentMethod: /^false$/i,
  },
};

/** PROXY009 does not look at the middlewares of an entry point. */
const sharedMiddlewareFields: KnownFields = {
  ...middlewareFields,
  headers: {
    customRequestHeaders: { [`${controlHeaders} *macaroon`]: false, "*": true },
    "*": true,
  },
};

const balancerFields: KnownFields = {
  "sticky strategy passHostHeader serversTransport terminationDelay responseForwarding": true,
  "servers server": { "url address port scheme tls weight preservePath": true },
  healthCheck: {
    "path method scheme mode hostname port *interval timeout headers followRedirects send expect": true,
    status: /^200$/,
  },
};

const serviceFields: KnownFields = {
  middlewares: true,
  loadBalancer: balancerFields,
  weighted: { "services sticky healthCheck": true },
  failover: { "service fallback healthCheck": true },
  // An IngressRoute has the balancer's fields next to the name of a Kubernetes Service.
  ...balancerFields,
  "name namespace port scheme weight tls nativeLB nodePortLB": true,
  kind: /^Service$/,
};

const routerFields: KnownFields = {
  "entryPoints rule match kind *syntax priority service services middlewares tls observability": true,
};

const noTimeout = /^0(?:ms|s|m|h)?$/;

const transportFields: KnownFields = {
  [`serverName insecureSkipVerify rootCAs* certificates* tls spiffe peerCertURI cipherSuites *Version
    maxIdleConnsPerHost disableHTTP2 dialTimeout dialKeepAlive terminationDelay`]: true,
  forwardingTimeouts: {
    "dialTimeout idleConnTimeout readIdleTimeout pingTimeout": true,
    responseHeaderTimeout: noTimeout,
  },
};

/** The parts of Traefik's configuration that a request to one service passes. */
interface TraefikPath {
  readonly routers: readonly YamlNode[];
  readonly services: readonly YamlNode[];
  readonly findMiddleware: FindMiddleware;
  findTransport(name: string): YamlNode | undefined;
  /** Traefik's files, of which the static one has the entry points and the default transport. Default: none. */
  readonly roots?: readonly YamlNode[];
}

/** Lists the entry points that these routers use. A router that names none uses all of them. */
function listEntryPoints({ routers, roots = [] }: TraefikPath): readonly YamlNode[] {
  const findAll = (node: YamlNode) => nodeAt(node, "entryPoints") ?? nodeAt(node, "entrypoints");
  // The names from flags and variables are in lower case.
  const used = routers.map((router) =>
    listTexts(findAll(router)).map((name) => name.toLowerCase()),
  );
  return roots
    .flatMap((root) => entriesAt(findAll(root)))
    .filter(({ key }) =>
      used.some((names) => names.length === 0 || names.includes(key.toLowerCase())),
    )
    .flatMap(({ value }) => inLowerCase(value) ?? []);
}

/** `writeTimeout` limits the time of a whole response, so it cuts every stream. */
const entryPointFields: KnownFields = {
  transport: { respondingTimeouts: { writeTimeout: noTimeout, "*": true }, "*": true },
  "*": true,
};

/** Lists the unknown settings on a path, and the middlewares that the files do not define. */
export function listUnknownSettings(path: TraefikPath): readonly UnknownSetting[] {
  const { routers, services, findMiddleware, findTransport, roots = [] } = path;
  const inMiddlewares = (known: KnownFields) => (owner: YamlNode) =>
    [...listMiddlewares(owner, findMiddleware)].flatMap(([name, middleware]) => {
      const { position } = nodeAt(owner, "middlewares") ?? owner;
      return middleware === undefined
        ? [{ name: `the middleware ${name}, whose definition was not found,`, position }]
        : listUnknownFields(findMiddleware(name), known);
    });
  const inTransport = (service: YamlNode) => {
    const balancer = nodeAt(service, "loadBalancer") ?? nodeAt(service, "loadbalancer") ?? service;
    const name = textAt(balancer, "serversTransport") ?? textAt(balancer, "serverstransport");
    const transports =
      name === undefined
        ? roots.map((root) => nodeAt(root, "serversTransport") ?? nodeAt(root, "serverstransport"))
        : [findTransport(name.replace(/@.*/, ""))];
    return transports.flatMap((transport) => listUnknownFields(transport, transportFields));
  };
  const entryPoints = listEntryPoints(path);
  const shared = entryPoints.flatMap((item) => nodeAt(item, "http") ?? []);
  return [
    ...entryPoints.flatMap((item) => listUnknownFields(item, entryPointFields)),
    ...routers.flatMap((router) => listUnknownFields(router, routerFields)),
    ...services.flatMap((service) => listUnknownFields(service, serviceFields)),
    ...shared.flatMap(inMiddlewares(sharedMiddlewareFields)),
    ...[...routers, ...services].flatMap(inMiddlewares(middlewareFields)),
    ...services.flatMap(inTransport),
  ];
}
