import type { Notice, ProxiedPool, UnevaluatedDirective } from "@leaderlab/check-model";
import { toUnevaluated } from "../includes/unread-includes.ts";
import { listDirectives } from "../text/read-blocks.ts";
import type { NginxPass } from "./nginx-pass.ts";
import { findInherited, type NginxDirective, type NginxFile } from "./read-nginx.ts";

/** Matches the usual names of included files that only have MIME types, headers or TLS settings. */
const harmlessFiles =
  /(?:mime\.types|_params(?:\.conf)?|(?:ssl|tls|headers|self-signed|snakeoil)[^/]*)$/;
/** Matches LNDg and LNDhub, which often share a proxy with lnd and must not be mistaken for it. */
const companionApps = /lnd(?:g(?![a-z])|[-_]?hub)/gi;

/** Lists the unread includes that can reroute these `proxy_pass` or `grpc_pass` directives. */
export function findUnevaluated(
  passes: readonly NginxPass[],
  file: NginxFile,
): readonly UnevaluatedDirective[] {
  const blocks = new Set<NginxDirective>();
  for (const { directive, upstream } of passes) {
    if (upstream !== undefined) blocks.add(upstream);
    for (let at = directive.parent; at !== undefined; at = at.parent) blocks.add(at);
  }
  const scopes = [file.directives, ...[...blocks].map(({ block }) => block)];
  const listInScope = (name: string) => scopes.flatMap((block) => listDirectives(block, name));
  return listInScope("include")
    .filter(isRelevantInclude)
    .map((item) => toUnevaluated(item, file));
}

/** Points out each `proxy_pass` that sends HTTP/1 to lnd's gRPC port, which no rule judges. */
export function listHttp1Notices(
  pools: readonly (ProxiedPool & { readonly passes: readonly NginxPass[] })[],
  file: NginxFile,
): readonly Notice[] {
  return pools
    .filter(({ servers }) => servers.some(({ port }) => port === 10_009))
    .flatMap(({ passes }) => passes)
    .filter(({ kind }) => kind === "http")
    .filter(
      ({ directive }) => findInherited(directive, "proxy_http_version")?.args[0]?.text !== "2",
    )
    .map(({ directive: { from, to }, target }) => ({
      message: `proxy_pass ${target} sends HTTP/1 to lnd's gRPC port, but gRPC needs HTTP/2: use grpc_pass, and a listener with HTTP/2`,
      position: file.at(from, to),
    }));
}

function isRelevantInclude({ args, parent }: NginxDirective): boolean {
  const block = parent?.name.text;
  // An include outside of a server or an upstream usually adds other sites.
  if (block === undefined || block === "http" || block === "stream") return false;
  return block === "upstream" || !harmlessFiles.test(args[0]?.text ?? "");
}

/** Lists the `proxy_pass` and `grpc_pass` directives whose target mentions lnd but cannot be resolved. */
export function findUnresolvedPasses(
  all: readonly NginxDirective[],
  resolved: readonly NginxPass[],
  file: NginxFile,
): readonly UnevaluatedDirective[] {
  return all
    .filter(
      ({ name, args }) =>
        /^(?:proxy|grpc)_pass$/.test(name.text) &&
        /lnd/i.test(args[0]?.text.replace(companionApps, "") ?? ""),
    )
    .filter((item) => !resolved.some(({ directive }) => directive === item))
    .map(({ name, from, to }) => ({
      name: `${name.text} to a variable`,
      position: file.at(from, to),
      remedy: "check a copy that names its target",
    }));
}
