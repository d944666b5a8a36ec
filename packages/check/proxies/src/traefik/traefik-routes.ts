/** Resolves the Traefik routers that lead to lnd, and detects settings that the lab cannot run. */
import { checksLeaderProxy, lndPools, parseBoolean } from "@leaderlab/check-model";
import { isLndCheckPort, otherCheckPort, testYourself } from "../common/obstacles.ts";
import type { LabPool } from "../common/proxy-engine.ts";
import { parseHostAddress } from "../text/address.ts";
import {
  labelSuffix,
  listEntryPoints,
  listSections,
  mapValues,
  type Section,
  sectionAt,
  toTexts,
} from "./traefik-config.ts";

/** A router, with the middlewares and services that handle its requests. */
export interface Route {
  readonly protocol: string;
  readonly name: string;
  readonly router: Section;
  readonly entryPoints: readonly string[];
  readonly services: readonly Section[];
  /** The middlewares by name. One that the files do not define is undefined. */
  readonly middlewares: ReadonlyMap<string, Section | undefined>;
  readonly pools: readonly LabPool[];
  readonly leadsToLnd: boolean;
}

/** The middlewares that decide who may connect, and how often. */
export const admissionTypes =
  "basicAuth digestAuth forwardAuth ipAllowList ipWhiteList rateLimit inFlightReq inFlightConn".split(
    " ",
  );

export function listRoutes(config: Section, allPools: readonly LabPool[]): readonly Route[] {
  const toLnd = lndPools(allPools);
  return ["http", "tcp"].flatMap((protocol) =>
    listSections(config, protocol, "routers").map(([name, router]) => {
      const entryPoints = listEntryPoints(router, config);
      const services = follow(router, sectionAt(config, protocol, "services"), servicePath);
      const shared = entryPoints.map((item) => sectionAt(config, "entrypoints", item, protocol));
      const owners = [router, ...services.values(), ...shared];
      const pools = allPools.filter(({ subject }) =>
        services.has(subject.replace(`${protocol} service `, "")),
      );
      return {
        protocol,
        name,
        router,
        entryPoints,
        services: [...services.values()].filter((item) => item !== undefined),
        middlewares: follow(owners, sectionAt(config, protocol, "middlewares"), /\/middlewares$/),
        pools,
        leadsToLnd: pools.some((pool) => toLnd.includes(pool)),
      };
    }),
  );
}

const servicePath = /\/(?:service|fallback|(?:services|mirrors)\/name)$/;

/** Returns the definitions to which a value refers at these paths, directly or through other definitions. */
function follow(start: unknown, definitions: Section, path: RegExp) {
  const found = new Map<string, Section | undefined>();
  const visit = (value: unknown, at: string) => {
    if (typeof value === "string" && path.test(at) && !found.has(value))
      found.set(value, value in definitions ? sectionAt(definitions, value) : undefined);
    return value;
  };
  mapValues(start, visit);
  for (const definition of found.values()) mapValues(definition, visit);
  return found;
}

/** Returns why these routes would behave differently in the lab, or undefined if they would not. */
export function findObstacle(
  config: Section,
  routes: readonly Route[],
  entryPoints: readonly string[],
): string | undefined {
  if (JSON.stringify(config, undefined, 1).includes("{{"))
    return "it is a template, which Traefik fills in on its own machine; check a copy with the values";
  const [conflict] = toTexts(config["conflicts"]);
  if (conflict !== undefined)
    return `the files give Traefik's \`${conflict}\` different values; check the files of one Traefik at a time`;
  const unknown = routes
    .flatMap((route) => route.entryPoints)
    .find((name) => !entryPoints.includes(name));
  if (unknown !== undefined)
    return `Traefik's static configuration has no entry point ${unknown}; add it, or correct the router`;
  return routes
    .flatMap(({ middlewares, services, router }) => [
      "parentrefs" in router &&
        "a router with `parentRefs` depends on others; check a copy without it",
      ...[...middlewares].map(([name, item]) =>
        explainMiddleware(name.replace(labelSuffix, "@docker"), item),
      ),
      ...services.map((service) => explainCheck(sectionAt(service, "loadbalancer"))),
    ])
    .find((reason) => reason !== false);
}

/** Matches the headers that lnd's clients need. */
const neededHeader = /macaroon|^grpc-|^content-|^te$|^upgrade$|^connection$|websocket/i;

function explainMiddleware(name: string, middleware: Section | undefined): string | false {
  if (middleware === undefined)
    return `the middleware ${name} is not defined in the checked files; pass the file that defines it too`;
  if ("plugin" in middleware) return `the middleware ${name} is a plugin; check a copy without it`;
  // Traefik removes each of these headers from the request, even if the login server does not send it.
  const auth = sectionAt(middleware, "forwardauth");
  const changesRequests =
    toTexts(auth["authresponseheaders"]).some((header) => neededHeader.test(header)) ||
    toTexts(auth["authresponseheadersregex"]).some((text) => !/^\^X-[\w-]*$/i.test(text)) ||
    parseBoolean(String(auth["forwardbody"])) === true;
  return (
    changesRequests &&
    `the forwardAuth of ${name} may remove the macaroon or hold back the body, which depends on its login server; ${testYourself}`
  );
}

function explainCheck(balancer: Section): string | false {
  const { path = "", port } = sectionAt(balancer, "healthcheck");
  const checksLnd = ({ url, address = url }: Section) =>
    isLndCheckPort({ ...parseHostAddress(String(address)), checkPort: Number(port) });
  const isInLab =
    port === undefined ||
    [balancer["servers"] ?? []].flat().every((server) => checksLnd(sectionAt(server))) ||
    checksLeaderProxy({ kind: "http", path: String(path) });
  // A path can also be a URL with another host.
  return (!isInLab || /^[^?]*(?:\/\/|:)/.test(String(path))) && otherCheckPort;
}
