export { caddy } from "./caddy/caddy.ts";
export { caddyPools } from "./caddy/caddy-pools.ts";
export { readCaddyfile } from "./caddy/read-caddyfile.ts";
export { caddyEngine } from "./caddy/run-caddy.ts";
export {
  bitcoinNetworks,
  type GenerateOptions,
  generateDefaults,
} from "./common/generate-options.ts";
export { guessProtocol } from "./common/guess-protocol.ts";
export { parseLeaderProxyFlags, readLeaderProxy } from "./common/leader-proxy-flags.ts";
export { testYourself } from "./common/obstacles.ts";
export { choosePeerListenPort, getPeerPort } from "./common/peer-port.ts";
export type {
  ConfigArgument,
  LabPool,
  NodeAddresses,
  Program,
  ProxyEngine,
  RewriteTargets,
  RewrittenConfig,
  StandIn,
} from "./common/proxy-engine.ts";
export type { ProxyFormat } from "./common/proxy-format.ts";
export { parseProxyDuration, scaleTimeout } from "./common/time-span.ts";
export { readDeployedProxy } from "./deployed-proxies.ts";
export { envoy } from "./envoy/envoy.ts";
export { generateHaproxy } from "./haproxy/generate-haproxy.ts";
export { haproxy } from "./haproxy/haproxy.ts";
export { haproxyPools } from "./haproxy/haproxy-pools.ts";
export { readHaproxy } from "./haproxy/read-haproxy.ts";
export { haproxyEngine } from "./haproxy/run-haproxy.ts";
export { expandSource } from "./includes/expand-source.ts";
export { removeUnreadIncludes } from "./includes/unread-includes.ts";
export { virtualServers } from "./keepalived/virtual-servers.ts";
export { readKubernetesPools } from "./kubernetes/kubernetes-pools.ts";
export { nginx } from "./nginx/nginx.ts";
export { nginxPools } from "./nginx/nginx-pools.ts";
export { readNginx } from "./nginx/read-nginx.ts";
export { nginxEngine } from "./nginx/run-nginx.ts";
export {
  allProxyFormats,
  hasProxyFileName,
  type ProxyEngineName,
  proxyEngines,
  proxyFormats,
  proxyKind,
  proxyKinds,
} from "./proxy-formats.ts";
export { parseHostAddress } from "./text/address.ts";
export { configText, withComment } from "./text/config-text.ts";
export { type Directive, readBlocks } from "./text/read-blocks.ts";
export { traefik } from "./traefik/traefik.ts";
export { readLabelPools } from "./traefik/traefik-labels.ts";
