import {
  isGrpcPort,
  type Notice,
  type PooledServer,
  type Position,
  type ProxiedPool,
  type Transport,
} from "@leaderlab/check-model";
import { parseHostAddress } from "../text/address.ts";
import { withComment } from "../text/config-text.ts";
import { allDirectives, findDirective } from "../text/read-blocks.ts";
import { readHealthCheck } from "./nginx-check.ts";
import type { NginxPass } from "./nginx-pass.ts";
import { readRequestSettings } from "./nginx-requests.ts";
import { readStreamSettings } from "./nginx-streams.ts";
import { findUnevaluated, findUnresolvedPasses } from "./nginx-unevaluated.ts";
import {
  findEnclosingBlock,
  findInherited,
  listScopes,
  type NginxDirective,
  type NginxFile,
} from "./read-nginx.ts";

/** An upstream or a single server, with the `proxy_pass` and `grpc_pass` directives that use it. */
export interface NginxPool extends ProxiedPool {
  readonly upstream: NginxDirective | undefined;
  readonly passes: readonly NginxPass[];
  /** The `server` lines of the upstream. Empty if there is no upstream block. */
  readonly serverLines: readonly NginxDirective[];
}

function findPasses(file: NginxFile): readonly NginxPass[] {
  const all = allDirectives(file.directives);
  const upstreams = Map.groupBy(
    all.filter(({ name, block }) => name.text === "upstream" && block !== undefined),
    ({ args }) => args[0]?.text,
  );
  const values = collectVariableValues(all);
  const assignments = all.filter(({ name }) => name.text === "set");
  return all.flatMap((directive): NginxPass[] => {
    const [url] = directive.args;
    const name = directive.name.text;
    if ((name !== "proxy_pass" && name !== "grpc_pass") || url === undefined) return [];
    const own = collectVariableValues(listInScope(assignments, directive));
    const urls = expandVariables(url.text, new Map([...values, ...own])).map(splitUrl);
    const [first, ...others] = withoutOtherPrograms(urls);
    // A target with an unknown variable is only usable if it ends in a literal port.
    if (first === undefined || /^$|\$(?!.*:\d+$)/.test(first.target)) return [];
    // In `http`, the directive needs a location. A file that is included in `stream` lacks that block.
    const isStream = directive.parent?.name.text === "server" && first.scheme === "";
    return [
      {
        directive,
        kind: name === "grpc_pass" ? "grpc" : isStream ? "stream" : "http",
        isTls: isStream ? isOn(directive, "proxy_ssl") : first.scheme.endsWith("s://"),
        ...first,
        others: others.map(({ target }) => target),
        upstream: upstreams.get(first.target)?.[0],
      },
    ];
  });
}

/** Returns the `set` directives of the blocks around a pass, with the one that takes effect last. */
function listInScope(assignments: readonly NginxDirective[], pass: NginxDirective) {
  const isIn = (scope: NginxDirective | undefined, { parent }: NginxDirective) =>
    parent === scope || (parent?.name.text === "if" && parent.parent === scope);
  return [undefined, ...listScopes(pass).toReversed()].flatMap((scope) =>
    assignments.filter((item) => isIn(scope, item)),
  );
}

/** A variable may choose between lnd and other programs, which are not further nodes of its pool. */
function withoutOtherPrograms<Url extends { readonly target: string }>(urls: readonly Url[]) {
  const getPort = ({ target }: Url) => parseHostAddress(target).port;
  if (!urls.some((url) => getPort(url) === 10_009)) return urls;
  return urls.filter((url) => isGrpcPort(getPort(url)) || [8080, undefined].includes(getPort(url)));
}

function splitUrl(url: string) {
  const [, scheme = "", target = "", path = ""] =
    /^((?:https?|grpcs?):\/\/)?([^/]+)(\/.*)?$/.exec(url) ?? [];
  return { scheme, target, path };
}

/** Matches the variables with which a client selects a site. */
const siteVariable = /^\$(?:(?:http_)?host|\w*server_(?:name|port)|(?:request_)?uri)$/;

function collectVariableValues(
  all: readonly NginxDirective[],
): ReadonlyMap<string, readonly string[]> {
  return new Map(
    all.flatMap(({ name, args: [first, second], block }) => {
      if (name.text === "set" && first !== undefined) return [[first.text, [second?.text ?? ""]]];
      if (name.text !== "map" || second === undefined) return [];
      const values = (block ?? []).flatMap((item) => item.args[0]?.text ?? []);
      const distinct = [...new Set(values)];
      if (!siteVariable.test(first?.text ?? "")) return [[second.text, distinct]];
      // Each value is a site of its own, not a node of one cluster, so one that looks like lnd is enough.
      const best = [/:10009\b/, /lnd/i, /:8080\b/].flatMap((hint) =>
        distinct.filter((value) => hint.test(value)),
      );
      return [[second.text, [...best, ...distinct].slice(0, 1)]];
    }),
  );
}

/** Returns every possible expansion of a string. Values may contain further variables. */
function expandVariables(
  text: string,
  values: ReadonlyMap<string, readonly string[]>,
  depth = 0,
): readonly string[] {
  const variable = text.match(/\$\w+/g)?.find((item) => values.has(item));
  if (variable === undefined || depth > 5) return [text];
  return (values.get(variable) ?? []).flatMap((value) =>
    expandVariables(
      text.replace(/\$\w+/g, (name) => (name === variable ? value : name)),
      values,
      depth + 1,
    ),
  );
}

const isOn = (directive: NginxDirective, name: string) =>
  findInherited(directive, name)?.args[0]?.text === "on";

const forwardAdvice =
  "open-source nginx can neither check servers nor close open connections to them: let it forward to " +
  "`leaderlab proxy`, as `leaderlab generate nginx` writes it.";

/** Returns a pool for each distinct `proxy_pass` or `grpc_pass` target. `_notices` is unused. */
export function nginxPools(file: NginxFile, _notices?: Notice[]): readonly NginxPool[] {
  const byTarget = new Map<string, NginxPass[]>();
  const resolved = findPasses(file);
  const unresolved = findUnresolvedPasses(allDirectives(file.directives), resolved, file);
  for (const pass of resolved) {
    byTarget.set(pass.target, [...(byTarget.get(pass.target) ?? []), pass]);
  }
  return [...byTarget.values()].flatMap((passes) => {
    const [first] = passes;
    if (first === undefined) return [];
    const unevaluated = [...findUnevaluated(passes, file), ...unresolved];
    return [
      {
        ...readPool(first, passes, file),
        unevaluated,
      },
    ];
  });
}

function readPool(first: NginxPass, passes: readonly NginxPass[], file: NginxFile): NginxPool {
  const { upstream, target, directive } = first;
  const head = upstream?.args[0] ?? directive;
  const position = file.at((upstream ?? directive).from, head.to);
  const serverLines = (upstream?.block ?? []).filter(
    ({ name, args }) => name.text === "server" && !args.some(({ text }) => text === "down"),
  );
  const serverAt = (text: string, anchor: Position): PooledServer => ({
    name: text,
    ...parseHostAddress(text),
    position: anchor,
    takes: "all",
  });
  const servers =
    upstream === undefined
      ? [target, ...first.others].map((item) => serverAt(item, position))
      : serverLines.flatMap(({ args: [address] }) =>
          address === undefined ? [] : [serverAt(address.text, file.at(address.from, address.to))],
        );
  const isGrpc = servers.some(({ port }) => isGrpcPort(port));
  const plainPasses = passes.filter((pass) => detectTransport(pass) === "plain");
  const transport = plainPasses.length > 0 ? "plain" : detectTransport(first);
  const check = readHealthCheck(passes, file, position);
  const anchor = (plainPasses[0] ?? first).directive;
  return {
    subject: `${upstream === undefined ? directive.name.text : "upstream"} ${target}`,
    isAnonymous: upstream === undefined,
    position,
    upstream,
    passes,
    serverLines,
    servers,
    check,
    ...(transport !== undefined && { transport }),
    verifiesServers: passes.some(
      (pass) =>
        pass.isTls &&
        isOn(pass.directive, pass.kind === "grpc" ? "grpc_ssl_verify" : "proxy_ssl_verify"),
    ),
    transportPosition: file.at(anchor.from, anchor.to),
    ...check.detection,
    choosesElsewhere: check.kind === "unknown",
    cutsSessions: check.kind !== "passive" && isOn(directive, "proxy_session_drop"),
    cannotCloseConnections: true,
    ...readStreamSettings(passes, isGrpc, file),
    ...readRequestSettings(passes, servers.length, file),
    ownText: [upstream, ...passes.flatMap((pass) => findContext(pass.directive))]
      .map((item) => (item === undefined ? "" : withComment(file, item.from, item.to)))
      .join("\n"),
    fileText: file.text,
    fixes: {
      PROXY001: { advice: forwardAdvice },
      PROXY003: { advice: forwardAdvice },
      PROXY007: {
        // With TLS passthrough, a stream's health checks cannot use TLS.
        advice:
          plainPasses.length === 0
            ? forwardAdvice
            : "Write `https://` in proxy_pass, and `grpcs://` in grpc_pass. In a stream, remove `ssl` from `listen` to pass TLS through: `proxy_ssl on;` serves only REST, because it does not offer HTTP/2.",
      },
    },
  };
}

/** Returns the enclosing `location` and the `server_name`, which hint at what a directive is for. */
function findContext(directive: NginxDirective): readonly NginxDirective[] {
  const names = findDirective(findEnclosingBlock(directive, "server")?.block, "server_name");
  return [
    findEnclosingBlock(directive, "location") ?? directive,
    ...(names === undefined ? [] : [names]),
  ];
}

/**
 * Returns the upstream transport, or undefined for TLS passthrough. By default nginx accepts any
 * certificate.
 */
function detectTransport({ directive, kind, isTls }: NginxPass): Transport | undefined {
  if (isTls) return "tls";
  const listens = findEnclosingBlock(directive, "server")?.block?.filter(
    ({ name }) => name.text === "listen",
  );
  const terminatesTls =
    listens?.some(({ args }) => args.some(({ text }) => text === "ssl")) === true;
  return kind === "stream" && !terminatesTls ? undefined : "plain";
}
