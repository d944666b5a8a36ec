/** Parsers for proxy configurations. They find the backend pools and their positions in the text. */

import { proxyFormats } from "./formats/proxies/proxy-formats.ts";
import { fileKinds } from "./synchronous.ts";

export { type CaddyPool, caddyPools } from "./formats/proxies/caddy/caddy-pools.ts";
export type { CaddySegment, CaddySite } from "./formats/proxies/caddy/caddy-site.ts";
export {
  type Caddyfile,
  readCaddyfile,
} from "./formats/proxies/caddy/read-caddyfile.ts";
export type { HaproxyPool } from "./formats/proxies/haproxy/haproxy-pool.ts";
export {
  findFrontends as frontendsOf,
  haproxyPools,
} from "./formats/proxies/haproxy/haproxy-pools.ts";
export type { HaproxyServer } from "./formats/proxies/haproxy/haproxy-server.ts";
export {
  type HaproxyFile,
  type HaproxyLine,
  type HaproxyWord,
  readHaproxy,
} from "./formats/proxies/haproxy/read-haproxy.ts";
export type { NginxPass } from "./formats/proxies/nginx/nginx-pass.ts";
export {
  type NginxPool,
  nginxPools,
  splitNginxAddress,
} from "./formats/proxies/nginx/nginx-pools.ts";
export {
  findEnclosingBlock as around,
  type NginxDirective,
  readNginx,
} from "./formats/proxies/nginx/read-nginx.ts";
export {
  allDirectives,
  allDirectives as allSegments,
  findDirective as segmentOf,
} from "./formats/proxies/text/read-blocks.ts";
export { isLeaderProxy, leadsToLeaderProxy, lndPools } from "./model/deployment/lnd-pools.ts";
export {
  isGrpcPort,
  isIdleTimeoutTooShort as isTooShort,
  type ProxiedPool,
} from "./model/deployment/proxied-pool.ts";
export { type Replacement, replaceRanges } from "./model/files/replace-ranges.ts";

/** The file kinds of the supported proxies. */
export const proxyKinds = fileKinds.filter(({ name }) => name in proxyFormats);
