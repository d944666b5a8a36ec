/*
 * Reading the configurations of proxies: their pools of servers, and where each is in the text.
 */

import { fileKinds } from "../synchronous.ts";
import { proxyFormats } from "./proxy-formats.ts";

export { type Replacement, replaceRanges } from "../files/replace-ranges.ts";
export { type CaddyPool, caddyPools } from "./caddy/caddy-pools.ts";
export type { CaddySegment, CaddySite } from "./caddy/caddy-site.ts";
export { type Caddyfile, readCaddyfile, segmentOf } from "./caddy/read-caddyfile.ts";
export type { HaproxyPool } from "./haproxy/haproxy-pool.ts";
export { frontendsOf, haproxyPools } from "./haproxy/haproxy-pools.ts";
export type { HaproxyServer } from "./haproxy/haproxy-server.ts";
export {
  type HaproxyFile,
  type HaproxyLine,
  type HaproxyWord,
  readHaproxy,
} from "./haproxy/read-haproxy.ts";
export { isLeaderProxy, leadsToLeaderProxy, lndPools } from "./lnd-pools.ts";
export type { NginxPass } from "./nginx/nginx-pass.ts";
export { type NginxPool, nginxPools, splitNginxAddress } from "./nginx/nginx-pools.ts";
export { around, type NginxDirective, readNginx } from "./nginx/read-nginx.ts";
export { isGrpcPort, isTooShort, type ProxiedPool } from "./proxied-pool.ts";
export { allDirectives, allDirectives as allSegments } from "./text/read-blocks.ts";

/** The proxies whose configurations can be read. */
export const proxyKinds = fileKinds.filter(({ name }) => name in proxyFormats);
