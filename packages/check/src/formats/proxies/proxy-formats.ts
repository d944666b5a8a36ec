import type { ProxyEngine } from "../../harness/proxies/proxy-engine.ts";
import { caddy } from "./caddy/caddy.ts";
import { envoy } from "./envoy/envoy.ts";
import { haproxy } from "./haproxy/haproxy.ts";
import { nginx } from "./nginx/nginx.ts";
import { type ProxyFormat, proxyKind } from "./proxy-format.ts";
import { traefik } from "./traefik/traefik.ts";

/** Every proxy whose configurations are checked and generated. */
export const proxyFormats = { haproxy, nginx, caddy, envoy, traefik } as const satisfies {
  readonly [name: string]: ProxyFormat;
};

type Formats = typeof proxyFormats;

/** The name of a proxy that leaderlab can run. */
export type ProxyEngineName = {
  [Name in keyof Formats]: Formats[Name] extends { engine: ProxyEngine } ? Name : never;
}[keyof Formats];

/** All proxy formats as a list. */
export const allProxyFormats: readonly ProxyFormat[] = Object.values(proxyFormats);

/** The proxies that leaderlab can run, by name. */
export const proxyEngines = Object.fromEntries(
  allProxyFormats.flatMap(({ name, engine }) => (engine === undefined ? [] : [[name, engine]])),
) as { readonly [Name in ProxyEngineName]: ProxyEngine };

/**
 * The proxies' file kinds. Those with their own syntax come last, because their detection is less
 * precise.
 */
export const proxyKinds = allProxyFormats
  .toSorted((a, b) => Number(hasCustomSyntax(a)) - Number(hasCustomSyntax(b)))
  .map(proxyKind);

function hasCustomSyntax({ extensions = [] }: ProxyFormat): boolean {
  return !extensions.includes("yaml");
}
