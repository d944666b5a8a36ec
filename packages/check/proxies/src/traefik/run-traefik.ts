import {
  checksLeaderProxy,
  isIdleTimeoutTooShort,
  isRestPort,
  lndPools,
  type SourceText,
} from "@leaderlab/check-model";
import type { LabPool, ProxyEngine, RewriteTargets } from "../common/proxy-engine.ts";
import { parseProxyDuration, scaleTimeout } from "../common/time-span.ts";
import {
  combineFiles,
  isSection,
  labelSuffix,
  listSections,
  mapValues,
  merge,
  readConfig,
  type Section,
  sectionAt,
  toTexts,
} from "./traefik-config.ts";
import { readDocuments } from "./traefik-files.ts";
import { traefikPools } from "./traefik-pools.ts";
import { admissionTypes, findObstacle, listRoutes, type Route } from "./traefik-routes.ts";
import { guessTraffic } from "./traefik-timeouts.ts";

/** The service for routers that do not lead to lnd. The copy keeps them, because they may match lnd's requests. */
const otherService = "other-program";
const closedPort = "127.0.0.1:1";
/** Traefik builds UDP routers last, so its error about this one shows that it has loaded all others. */
const lastRouter = "end-of-configuration";
const runArgs = (path: string) => [`--configFile=${path}`];

/** Runs Traefik with one file, which is both its static and its dynamic configuration. */
export const traefikEngine: ProxyEngine = {
  program: { name: "traefik" },
  fileName: "traefik.yaml",
  combineFiles,
  needsSharedPorts: (source) =>
    lndPools(readPools(readConfig(source))).some(
      (pool) =>
        pool.traffic === "grpc" && pool.check.kind === "http" && !checksLeaderProxy(pool.check),
    ),
  async findObstacle(source) {
    const { config, toLnd, names } = readRouting(source);
    return findObstacle(config, toLnd, names);
  },
  forLab(source, targets) {
    const addresses = new Map<string, string>();
    const { config, pools, routes, toLnd, hasStatic, names } = readRouting(source, addresses);
    const ports = new Map<string, number>();
    const turnedOff = toLnd.flatMap(({ middlewares, router }) => [
      ...[...middlewares.values()].flatMap((item) => admissionTypes.filter(isTypeOf(item))),
      ...(/\bClientIP\(/i.test(String(router["rule"])) ? ["ClientIP"] : []),
      ...(hasClientAuth(config) ? ["clientAuth"] : []),
    ]);
    const usesStatic = toLnd.some(({ protocol }) => protocol === "http");
    return {
      pools,
      fronts: names.map((name) => ({
        pools: routes.flatMap((route) => (route.entryPoints.includes(name) ? route.pools : [])),
        listen(port) {
          ports.set(name, port);
          return [];
        },
      })),
      changes: [],
      admissions: turnedOff.map((name) => ({ from: 0, to: 0, text: "", name })),
      ...(usesStatic &&
        !hasStatic && {
          assumption: "Traefik's static configuration, which is not among the checked files",
        }),
      hint: "no router leads to what looks like lnd",
      finish: () => writeCopy(config, { routes, pools, addresses, ports }, targets),
    };
  },
  validateArgs: runArgs,
  readValidation(output) {
    const line = /^\{"level":"(?:error|fatal|panic)".*\}$/m.exec(output)?.[0];
    if (line === undefined) return undefined;
    const { routerName, error, message } = JSON.parse(line) as Record<string, string | undefined>;
    if (routerName?.startsWith(lastRouter)) return { refusal: undefined };
    const reason = [routerName && `router ${routerName}`, message, error]
      .filter(Boolean)
      .join(": ");
    return { refusal: reason.replaceAll(`${labelSuffix}@file`, "@docker") };
  },
  runArgs,
};

/** Reads the routes, and the `names` of the entry points. Without a static configuration, the routers name those. */
function readRouting(source: SourceText, addresses?: Map<string, string>) {
  const config = readConfig(source);
  const pools = readPools(config, addresses);
  const routes = listRoutes(config, pools);
  const toLnd = routes.filter((route) => route.leadsToLnd);
  const hasStatic = listSections(config, "entrypoints").some(([, item]) => "address" in item);
  const names = new Set([
    ...Object.keys(sectionAt(config, "entrypoints")),
    ...(hasStatic ? [] : routes.flatMap(({ entryPoints }) => entryPoints)),
  ]);
  return { config, pools, routes, toLnd, hasStatic, names: [...names] };
}

const isTypeOf = (middleware: Section | undefined) => (type: string) =>
  type.toLowerCase() in (middleware ?? {});

const hasClientAuth = (config: Section) =>
  listSections(config, "tls", "options").some(([, item]) => "clientauth" in item);

/** Reads the pools. `addresses` gets the lab's address for each of their servers. */
function readPools(config: Section, addresses = new Map<string, string>()): readonly LabPool[] {
  const pools = readDocuments({ file: "", text: JSON.stringify(config) })
    .flatMap((root) => traefikPools(root, [], config))
    // A weighted or failover service shows that its members' servers are different nodes.
    .toSorted((a, b) => b.servers.length - a.servers.length);
  return pools.map((pool) => ({
    ...pool,
    traffic: guessTraffic(pool),
    addresses: pool.servers.map(({ name, host }) => ({
      host,
      replace(address, target) {
        if (target !== undefined && !addresses.has(name)) addresses.set(name, address);
        return [];
      },
    })),
  }));
}

interface Layout {
  readonly routes: readonly Route[];
  readonly pools: readonly LabPool[];
  /** The lab's address for each server of lnd, by its URL or address in the user's file. */
  readonly addresses: ReadonlyMap<string, string>;
  /** The port of each entry point. */
  readonly ports: ReadonlyMap<string, number>;
}

/** Matches the paths of the settings for ACME, certificates and listeners, where the lab has its own. */
const droppedPath =
  /^\/conflicts$|\/tls\/(?:certresolver|domains[^/]*)$|^\/tls\/(?!options)|^\/tls\/options\/\*\/(?:clientauth|snistrict|ciphersuites)$|transports\/\*(?:\/tls)?\/certificates$|^\/entrypoints\/\*\/(?:http3|reuseport|transport\/lifecycle)$/;

function writeCopy(config: Section, layout: Layout, targets: RewriteTargets): string {
  const { routes, pools, addresses, ports } = layout;
  const used = routes.flatMap((route) => (route.leadsToLnd ? route.entryPoints : []));
  for (const { protocol, name, router, ...route } of routes.filter((item) => !item.leadsToLnd)) {
    const entrypoints = route.entryPoints.filter((item) => used.includes(item));
    const closed = { ...router, entrypoints, service: otherService, middlewares: undefined };
    sectionAt(config, protocol, "routers")[name] = entrypoints.length > 0 ? closed : undefined;
  }
  for (const pool of pools) redirectCheck(config, pool, lndPools(pools).includes(pool) && targets);
  const entrypoints = [...ports.keys()].map((name) => [
    name,
    { transport: { respondingtimeouts: { readtimeout: "60s" } } },
  ]);
  const defaults = {
    entrypoints: Object.fromEntries(entrypoints),
    http: { services: { [otherService]: { loadbalancer: { servers: [{ url: "http://" }] } } } },
    tcp: { services: { [otherService]: { loadbalancer: { servers: [{ address: "" }] } } } },
  };
  const adapt = (value: unknown, path: string) => {
    if (droppedPath.test(path)) return undefined;
    if (isSection(value) && /^\/\w+\/middlewares\/\*$/.test(path))
      return admissionTypes.some(isTypeOf(value)) ? admitLoopback : value;
    // Traefik refuses an empty map of routers.
    if (
      isSection(value) &&
      /^\/(?:http|tcp)\/routers$/.test(path) &&
      Object.keys(value).length === 0
    )
      return undefined;
    if (typeof value !== "string" && typeof value !== "number") return value;
    const text = String(value);
    if (/\/(?:url|address)$/.test(path))
      return `${/^\w+:\/\//.exec(text)?.[0] ?? ""}${addresses.get(text) ?? closedPort}${/\w(\/.*)/.exec(text)?.[1] ?? ""}`;
    if (path.endsWith("/errors/service")) return otherService;
    if (path.endsWith("/rootcas")) return targets.nodeCertificates;
    if (path.endsWith("/servername")) return "localhost";
    if (path.endsWith("/rule")) return text.replace(/\bClientIP\(.*?\)/gi, "ClientIP(`127.0.0.1`)");
    if (/^\/entrypoints.*\/middlewares$/.test(path)) return `${text}@file`;
    const isTimeout = /\/(?:read|write|responseheader)timeout$/.test(path);
    const ms = (isTimeout && parseProxyDuration(text, "s")) || 0;
    const isScaled = isIdleTimeoutTooShort({ name: path, ms, passesPings: false });
    return isScaled ? `${scaleTimeout(ms, targets.idleScale)}ms` : value;
  };
  const copy = sectionAt(
    mapValues(
      merge(config, defaults, () => {}),
      adapt,
    ),
  );
  for (const [name, entryPoint] of listSections(copy, "entrypoints"))
    entryPoint["address"] = `127.0.0.1:${ports.get(name)}`;
  const { cert: certFile, key: keyFile } = targets.certificate;
  const stores = { default: { defaultCertificate: { certFile, keyFile } } };
  const own = {
    tls: { ...sectionAt(copy, "tls"), stores },
    udp: { routers: { [lastRouter]: { entryPoints: [lastRouter], service: lastRouter } } },
    global: { checkNewVersion: false, sendAnonymousUsage: false },
    log: { level: "ERROR", format: "json" },
    providers: { file: { filename: traefikEngine.fileName, watch: false } },
  };
  return JSON.stringify({ ...copy, ...own }, undefined, 1);
}

const admitLoopback = { ipallowlist: { sourcerange: ["127.0.0.0/8"] } };

/** Maps a health check's `port` to the lab's. Without `targets`, or for the server's own port, it removes the setting. */
function redirectCheck(config: Section, pool: LabPool, targets: RewriteTargets | false) {
  const [protocol = "", name = ""] = pool.subject.split(" service ");
  const check = sectionAt(config, protocol, "services", name, "loadbalancer", "healthcheck");
  const [port] = toTexts(check["port"]).map(Number);
  check["port"] = undefined;
  if (port === undefined || !targets) return;
  const { leaderProxy, nodes } = targets;
  const checksRest = pool.traffic === "grpc" && pool.check.kind === "http" && isRestPort(port);
  const restPort = checksRest ? nodes[0]?.restPort : undefined;
  check["port"] = checksLeaderProxy(pool.check) ? leaderProxy.adminPort : restPort;
}
