import type { ProxyEngine } from "../../play/proxies/proxy-engine.ts";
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

/** The kind of a configuration with which a proxy can be started. */
export type ProxyEngineName = {
  [Name in keyof Formats]: Formats[Name] extends { engine: ProxyEngine } ? Name : never;
}[keyof Formats];

/** The formats as a list, without their names in the types. */
export const allProxyFormats: readonly ProxyFormat[] = Object.values(proxyFormats);

/** The proxies that can be started here, by the kind of their configuration. */
export const proxyEngines = Object.fromEntries(
  allProxyFormats.flatMap(({ name, engine }) => (engine === undefined ? [] : [[name, engine]])),
) as { readonly [Name in ProxyEngineName]: ProxyEngine };

/** Their configurations as kinds of files; those that others could be taken for come last. */
export const proxyKinds = allProxyFormats
  .toSorted((one, other) => Number(isOwnLanguage(one)) - Number(isOwnLanguage(other)))
  .map(proxyKind);

function isOwnLanguage({ extensions = [] }: ProxyFormat): boolean {
  return !extensions.includes("yaml");
}
