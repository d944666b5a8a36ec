import {
  checksLeaderProxy,
  itemsAt,
  lndPools,
  nodeAt,
  numberAt,
  type ProxiedPool,
  readYaml,
  SourceError,
  type SourceText,
  textAt,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import { guessProtocol } from "../common/guess-protocol.ts";
import {
  explainOutsideAccess,
  isLndCheckPort,
  otherCheckPort,
  testYourself,
} from "../common/obstacles.ts";
import type {
  BackendTarget,
  LabPool,
  ProxyEngine,
  RewriteTargets,
} from "../common/proxy-engine.ts";
import { type CopyContext, copyNode } from "./envoy-copy.ts";
import { envoyListeners } from "./envoy-listeners.ts";
import { envoyPools, readDiscoveryType } from "./envoy-pools.ts";
import { toBootstrap } from "./read-envoy.ts";

const programTypes = /(?<!#.*)\benvoy\.[\w.]*\b(?:lua|wasm|golang|dynamic_modules)\b/;
/** Matches the extensions that use an address or a file only through `outsideFields`. */
const localTypes =
  /\/envoy\.extensions\.(?:filters\.(?:network\.(?:tcp_proxy|http_connection_manager)|listener\.\w+_inspector|http\.(?:router|cors|csrf|buffer|fault|health_check|grpc_(?:web|stats|http1_bridge)|(?:de)?compressor|header_(?:mutation|to_metadata)|set_metadata))|transport_sockets\.(?:tls|raw_buffer|proxy_protocol)|upstreams\.(?:http|tcp)|retry|compression|load_balancing_policies|http\.(?:header_formatters|original_ip_detection))\./;
/** The fields that name a file, an address or a configuration server. */
const outsideFields =
  /^(?:filename|environment_variable|\w*uri|\w*grpc_service|\w*config_source|\w*ds_config|dynamic_resources|resources|(?:disk|rtds)_layer|pipe|hosts|cluster_type|\w*internal_(?:address|listener)|resolver_name|destination_port|prefix_ranges)$/;
const placeholderAddress = /^\{"address":"(?:127\.0\.0\.1|localhost)","port_value":1\}$/;

const commonArgs = ["--disable-hot-restart", "--log-level", "error", "--log-format", "%v"];

/** Runs Envoy with a copy in JSON, because a YAML alias can stand for two parts that must differ. */
export const envoyEngine: ProxyEngine = {
  program: { name: "envoy" },
  fileName: "envoy.json",
  runsPrograms: programTypes,
  async findObstacle(source, createCopy) {
    const copy = await createCopy();
    if (copy === undefined) return undefined;
    return explainDifference(source) ?? explainOutsideAccess(findOutsideAccess(source, copy));
  },
  forLab: adapt,
  validateArgs: (path) => ["--mode", "validate", "--config-path", path, ...commonArgs],
  runArgs: (path) => ["--concurrency", "1", "--config-path", path, ...commonArgs],
};

const toAddress = (port: number, host = "127.0.0.1") => ({
  socket_address: { address: host, port_value: port },
});

function adapt(source: SourceText, targets: RewriteTargets) {
  const [document] = readYaml(source);
  if (document === undefined) throw new SourceError(`${source.file} is empty`);
  const root = toBootstrap(document.root);
  const written = envoyPools(root);
  const idleLimits = written.flatMap((pool) => pool.idleLimits);
  const context: CopyContext = {
    targets,
    idleLimits,
    overrides: new Map(),
    accessRules: new Set(),
  };
  const { overrides } = context;
  const clusters = itemsAt(root, "static_resources", "clusters");
  const pools = written.map((pool, index) => adaptCluster(clusters[index], pool, context));
  const nodePools = lndPools(pools);
  // A cluster without endpoints fails every request, and depends on nothing.
  for (const [index, pool] of pools.entries())
    if (!nodePools.includes(pool))
      overrides.set(clusters[index], { name: textAt(clusters[index], "name") });
  const listeners = envoyListeners(root);
  const fronts = itemsAt(root, "static_resources", "listeners").flatMap((listener, index) => {
    const reached = pools.filter(({ subject }) => listeners[index]?.pools.includes(subject));
    const address = nodeAt(listener, "address");
    const isUdp = textAt(address, "socket_address", "protocol") === "UDP";
    if (isUdp || !reached.some((pool) => nodePools.includes(pool))) {
      overrides.set(listener, []);
      return [];
    }
    const listen = (port: number) => {
      overrides.set(address, toAddress(port));
      return [];
    };
    return { pools: reached, listen };
  });
  // Envoy cannot start from a list of xDS resources, so the copy keeps the field that `outsideFields` rejects.
  const isXds = nodeAt(document.root, "resources") !== undefined;
  const finish = () => JSON.stringify(isXds ? { resources: [] } : copyNode(root, context));
  // A first pass collects the access rules.
  finish();
  return {
    pools,
    fronts,
    changes: [],
    admissions: [...context.accessRules].map((name) => ({ name, from: 0, to: 0, text: "" })),
    hint: "no static listener leads to a cluster that looks like lnd",
    finish,
  };
}

/** Returns the first setting of the copy that uses an address or a file outside the lab. */
function findOutsideAccess(source: SourceText, copy: string): string | undefined {
  const isKnown = (type: string) =>
    localTypes.test(type) || (programTypes.test(type) && programTypes.test(source.text));
  const found: string[] = [];
  JSON.parse(copy, (key, value) => {
    if (key === "@type" && !isKnown(String(value))) found.push(String(value).replace(/.*\./, ""));
    if (key === "type" && /^(?:EDS|ORIGINAL_DST)$/i.test(value)) found.push(`type: ${value}`);
    if (key === "socket_address" && !placeholderAddress.test(JSON.stringify(value)))
      found.push(key);
    if (outsideFields.test(key) && value !== "" && typeof value !== "boolean") found.push(key);
    return value;
  });
  return found[0];
}

/** Explains a setting that the copy would hide, so that it could work although the original fails. */
function explainDifference(source: SourceText): string | undefined {
  if (/^[^#\n]*with_?request_?body/im.test(source.text))
    return `its ext_authz holds back the body; ${testYourself}`;
  const pools = yamlRoots(source).flatMap((root) => lndPools(envoyPools(toBootstrap(root))));
  const checksOtherPort = ({ check, servers }: ProxiedPool) =>
    !checksLeaderProxy(check) && servers.some((server) => !isLndCheckPort(server));
  return pools.some(checksOtherPort) ? otherCheckPort : undefined;
}

function adaptCluster(
  cluster: YamlNode | undefined,
  pool: ProxiedPool,
  context: CopyContext,
): LabPool {
  const { servers, subject } = pool;
  const ports = servers.map(({ port }) => port);
  const items = itemsAt(cluster, "load_assignment", "endpoints")
    .flatMap((group) => itemsAt(group, "lb_endpoints"))
    .filter((item) => textAt(item, "endpoint", "address", "socket_address", "address"));
  const { overrides } = context;
  // The DNS extension has a resolver of its own, so the copy's cluster is STATIC instead.
  const custom = nodeAt(cluster, "cluster_type");
  if (/dns/i.test(textAt(custom, "name") ?? "")) overrides.set(custom, undefined);
  const copies: unknown[] = [];
  const addresses = servers.map(({ host, refusal }, index) => ({
    host,
    replace(address: string, target: BackendTarget | undefined) {
      // One name may stand for several nodes, which then share its item.
      const item = items[index] ?? items[0];
      if (item === undefined || target === undefined) return [];
      const port = Number(address.split(":").at(-1));
      const endpoint = nodeAt(item, "endpoint");
      // Envoy must still refuse a host name in a STATIC cluster.
      const isRefused = refusal !== undefined && readDiscoveryType(cluster) === "STATIC";
      overrides.set(
        nodeAt(endpoint, "address"),
        toAddress(port, isRefused ? "localhost" : target.host),
      );
      const checkPort = nodeAt(endpoint, "health_check_config", "port_value");
      const otherPort = (checksLeaderProxy(pool.check) && target.adminPort) || target.restPort;
      if (numberAt(checkPort))
        overrides.set(checkPort, numberAt(checkPort) === ports[index] ? port : otherPort);
      overrides.delete(item);
      copies.push(copyNode(item, context));
      overrides.set(item, items.length === 1 ? copies : copies.at(-1));
      return [];
    },
  }));
  return {
    ...pool,
    traffic: guessProtocol({ ports, names: [subject], otherwise: "grpc" }),
    addresses,
  };
}
