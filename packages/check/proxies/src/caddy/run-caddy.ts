import { checksLeaderProxy, lndPools, type Replacement } from "@leaderlab/check-model";
import { guessProtocol } from "../common/guess-protocol.ts";
import { refuseSettings } from "../common/obstacles.ts";
import type { Admission, ProxyEngine, RewriteTargets } from "../common/proxy-engine.ts";
import { allDirectives, findDirective } from "../text/read-blocks.ts";
import { type CaddyPool, type CaddyUpstream, caddyPools } from "./caddy-pools.ts";
import type { CaddySegment, CaddySite } from "./caddy-site.ts";
import { isCaddyJson } from "./read-caddy-json.ts";
import { type Caddyfile, caddyImports, readCaddyfile } from "./read-caddyfile.ts";

/** The global options that affect requests. The others configure the process, its storage and ACME. */
const keptOptions = /^(servers|order|grace_period)$/;
const keptServerOptions = /^(timeouts|protocols|max_header_size|enable_full_duplex)$/;
/** The settings of a site's listener and log, for which the lab has its own. */
const droppedDirectives = /^(tls|log|bind)$/;
/** The directives whose arguments are about requests, so that `/a` is not a file there. */
const requestDirectives =
  /^(@.*|not|path(_regexp)?|handle\w*|route|reverse_proxy|uri|rewrite|redir|respond|error|abort|encode|method|try_files|request_\w+|header\w*|health_\w+)$/;
const findOutsideAccess = refuseSettings(
  /^\s*(health_upstream|forward_proxy_url|network_proxy)\s|^[^#]*(\{file\.)/,
);

/** Runs Caddy in the foreground, with its data in the temporary folder. */
export const caddyEngine: ProxyEngine = {
  program: { name: "caddy" },
  fileName: "Caddyfile",
  findObstacle: async (source, createCopy) =>
    isCaddyJson(source.text)
      ? "it is Caddy's JSON; check the Caddyfile"
      : findOutsideAccess(source, createCopy),
  // Caddy has one `health_port` for all upstreams. A REST pool can do without it, but a gRPC pool cannot.
  needsSharedPorts: (source) =>
    lndPools(caddyPools(readCaddyfile(source))).some(
      (pool) =>
        hasHealthPort(pool) && !checksLeaderProxy(pool.check) && detectProtocol(pool) === "grpc",
    ),
  listArguments: (source) =>
    allDirectives(caddyImports.parse(readCaddyfile(source)))
      .filter(({ name }) => !requestDirectives.test(name.text))
      .flatMap(({ name, args }) => args.map((word) => ({ ...word, keyword: name.text }))),
  forLab(source, targets) {
    const file = readCaddyfile(source);
    const pools = caddyPools(file).map((pool) => ({
      ...pool,
      traffic: detectProtocol(pool),
      addresses: pool.upstreams.map((upstream, index) => ({
        host: upstream.host,
        replace: (address: string) => [redirectUpstream(upstream, address, index)],
      })),
    }));
    const sites = file.sites.filter((site) => lndPools(pools).some((pool) => pool.site === site));
    const segments = caddyImports.parse(file);
    const all = allDirectives(segments);
    const isOtherSite = ({ from }: CaddySegment) =>
      file.sites.some((site) => site.from === from && !sites.includes(site));
    return {
      pools,
      fronts: sites.map((site) => ({
        pools: pools.filter((pool) => pool.site === site),
        listen: (port) => listenAt(site, port, targets),
      })),
      changes: [
        ...rewriteGlobalOptions(file),
        ...segments.filter(isOtherSite).map(remove),
        // PHP would be a real program on this machine.
        ...all.filter(({ name }) => name.text === "php_fastcgi").map(remove),
        ...sites.flatMap((site) =>
          site.segments.filter(({ name }) => droppedDirectives.test(name.text)).map(remove),
        ),
        ...pools.flatMap((pool) => rewriteReverseProxy(pool, targets)),
      ],
      admissions: all.flatMap(admitClients),
      hint: "no site has a `reverse_proxy` to what looks like lnd",
    };
  },
  validateArgs: (path) => ["validate", "--config", path, "--adapter", "caddyfile"],
  runArgs: (path) => ["run", "--config", path, "--adapter", "caddyfile"],
  env: (folder) => ({ XDG_DATA_HOME: `${folder}/data`, XDG_CONFIG_HOME: `${folder}/config` }),
};

const remove = ({ from, to }: CaddySegment) => ({ from, to, text: "" });

function admitClients(segment: CaddySegment): readonly Admission[] {
  const name = segment.name.text;
  if (/^(basic_?auth|forward_auth|rate_limit)$/.test(name)) return [{ ...remove(segment), name }];
  // A list of addresses nearly always names those that are allowed.
  const matcher = segment.words.find(({ text }) => /^(remote|client)_ip$/.test(text));
  if (matcher === undefined) return [];
  return [{ from: matcher.from, to: segment.to, text: "remote_ip 127.0.0.1", name: matcher.text }];
}

/** Returns the edit that points an upstream at `address`. A `dynamic` line becomes a `to` line. */
function redirectUpstream(
  { word, scheme, dynamic }: CaddyUpstream,
  address: string,
  index: number,
) {
  if (dynamic === undefined) return { ...word, text: `${scheme}${address}` };
  const { from, to } = dynamic;
  return index === 0 ? { from, to, text: `to ${address}` } : { from: to, to, text: ` ${address}` };
}

function detectProtocol({ upstreams, segment, site }: CaddyPool) {
  const versions = findDirective(findDirective(segment.block, "transport")?.block, "versions");
  const isHttp2 =
    upstreams.some(({ scheme }) => scheme === "h2c://") ||
    (versions !== undefined && !versions.args.some(({ text }) => text === "1.1"));
  return guessProtocol({
    ports: upstreams.map(({ port }) => port),
    names: [site.addresses[0]?.text ?? "", ...upstreams.map(({ host }) => host)],
    otherwise: isHttp2 ? "grpc" : "rest",
  });
}

function rewriteGlobalOptions({ options }: Caddyfile): readonly Replacement[] {
  const testOptions = "\n\tadmin off\n\tauto_https disable_redirects\n\tskip_install_trust\n";
  const at = options?.blockFrom ?? 0;
  const { block = [] } = options ?? {};
  const servers = block.filter(({ name }) => name.text === "servers");
  return [
    { from: at, to: at, text: options === undefined ? `{${testOptions}}\n` : testOptions },
    ...block.filter(({ name }) => !keptOptions.test(name.text)).map(remove),
    ...servers
      .flatMap((item) => item.block ?? [])
      .filter(({ name }) => !keptServerOptions.test(name.text))
      .map(remove),
    // The options for one address would no longer match once the site has moved.
    ...(servers.length === 1 ? servers : []).flatMap(({ args }) =>
      args.map((word) => ({ ...word, text: "" })),
    ),
  ];
}

const hasHealthPort = ({ segment }: CaddyPool) =>
  findDirective(segment.block, "health_port") !== undefined;

function rewriteReverseProxy(pool: CaddyPool, targets: RewriteTargets): Replacement[] {
  const { leaderProxy, nodes, nodeCertificates } = targets;
  const values: { readonly [name: string]: string } = {
    health_port: String(checksLeaderProxy(pool.check) ? leaderProxy.adminPort : nodes[0]?.restPort),
    tls_server_name: "localhost",
  };
  const checksOwnPort = !checksLeaderProxy(pool.check) && detectProtocol(pool) === "rest";
  // `health_port` alone turns the checks on.
  const hasPath = ["health_uri", "health_path"].some((name) =>
    findDirective(pool.segment.block, name),
  );
  return allDirectives(pool.segment.block ?? []).flatMap(({ name, args: [value], from, to }) => {
    if (name.text === "health_port" && checksOwnPort)
      return [{ from, to, text: hasPath ? "" : "health_uri /" }];
    // Caddy before 2.8 only has the older directive. The file contains all nodes' certificates.
    if (name.text === "tls_trust_pool" || name.text === "tls_trusted_ca_certs")
      return [{ from, to, text: `tls_trusted_ca_certs ${nodeCertificates}` }];
    const text = values[name.text];
    return value === undefined || text === undefined ? [] : [{ ...value, text }];
  });
}

function isTls({ addresses, segments }: CaddySite): boolean {
  const address = addresses[0]?.text.replace(/,$/, "") ?? "";
  if (address.startsWith("http://")) return false;
  if (address.startsWith("https://") || findDirective(segments, "tls") !== undefined) return true;
  const port = /:(\d+)$/.exec(address)?.[1];
  return port === "443" || (port !== "80" && !/^:\d+$/.test(address));
}

function listenAt(site: CaddySite, port: number, { certificate }: RewriteTargets): Replacement[] {
  const { addresses, bodyFrom } = site;
  const [first, last] = [addresses[0], addresses.at(-1)];
  if (first === undefined || last === undefined) return [];
  const isSecure = isTls(site);
  const tls = isSecure ? `\ttls ${certificate.cert} ${certificate.key}\n` : "";
  const address = `${isSecure ? "https" : "http"}://:${port}`;
  return [
    { from: first.from, to: last.to, text: address },
    { from: bodyFrom, to: bodyFrom, text: `\n\tbind 127.0.0.1\n${tls}` },
  ];
}
