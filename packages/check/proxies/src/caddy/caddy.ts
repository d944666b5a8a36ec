import { hasLine, type ProxiedPool } from "@leaderlab/check-model";
import type { ProxyFormat } from "../common/proxy-format.ts";
import { noticeUnread } from "../includes/unread-includes.ts";
import { caddyPools } from "./caddy-pools.ts";
import { generateCaddy } from "./generate-caddy.ts";
import { isCaddyJson } from "./read-caddy-json.ts";
import { caddyImports, readCaddyfile } from "./read-caddyfile.ts";
import { caddyEngine } from "./run-caddy.ts";

/** The proxy format for Caddyfiles and Caddy's JSON. JSON gets no automatic fixes. */
export const caddy = {
  name: "caddy",
  title: "Caddy",
  defaultFileNames: ["Caddyfile"],
  isAlwaysProxy: false,
  fileNames: /(^|\/)[^/]*caddyfile[^/]*$/i,
  extensions: ["json"],
  recognises: ({ text }) =>
    hasLine(text, /^\s*reverse_proxy\s[^;]*$/) ||
    (isCaddyJson(text) && /"handler"\s*:\s*"reverse_proxy"/.test(text)),
  read(source) {
    const file = readCaddyfile(source);
    const pools = caddyPools(file);
    return {
      pools: isCaddyJson(source.text) ? pools.map(withoutEdits) : pools,
      notices: file.foreignImports.map((item) => noticeUnread(item, file)),
    };
  },
  includes: caddyImports,
  adviseUsingAllAddresses: ({ host }) => `Use \`dynamic a ${host} PORT\`.`,
  generate: generateCaddy,
  findsLeader: false,
  engine: caddyEngine,
} as const satisfies ProxyFormat;

function withoutEdits(pool: ProxiedPool): ProxiedPool {
  const fixes = Object.entries(pool.fixes).map(([rule, { advice }]) => [rule, { advice }]);
  const idleLimits = pool.idleLimits.map(({ fix: _fix, ...limit }) => limit);
  return { ...pool, idleLimits, fixes: Object.fromEntries(fixes) };
}
