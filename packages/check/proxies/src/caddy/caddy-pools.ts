import {
  type Edit,
  type HttpCheck,
  type IdleLimit,
  isGrpcPort,
  isLeaderProxy,
  type PoolCheck,
  type ProxiedPool,
  type Transport,
} from "@leaderlab/check-model";
import { type CheckSchedule, computeDetection } from "../common/detection.ts";
import { parseProxyDuration } from "../common/time-span.ts";
import { type HostAddress, parseHostAddress } from "../text/address.ts";
import { replaceAt, type Word, withComment } from "../text/config-text.ts";
import { allDirectives, findDirective } from "../text/read-blocks.ts";
import { readRequestSettings } from "./caddy-requests.ts";
import type { CaddySegment, CaddySite } from "./caddy-site.ts";
import { findUnevaluated } from "./caddy-unevaluated.ts";
import type { Caddyfile } from "./read-caddyfile.ts";

/** An upstream's address, and the word that contains it. */
export interface CaddyUpstream extends HostAddress {
  readonly word: Word;
  /** The `dynamic` directive, if the upstream is resolved through DNS. */
  readonly dynamic?: CaddySegment;
}

/** A `reverse_proxy` of a site. */
export interface CaddyPool extends ProxiedPool {
  readonly site: CaddySite;
  readonly segment: CaddySegment;
  readonly upstreams: readonly CaddyUpstream[];
}

/** Returns a pool for each `reverse_proxy` directive. */
export function caddyPools(file: Caddyfile): readonly CaddyPool[] {
  return file.sites.flatMap((site) =>
    allDirectives(site.segments)
      .filter(({ name }) => name.text === "reverse_proxy")
      .map((segment) => readPool(site, segment, file)),
  );
}

function readPool(site: CaddySite, segment: CaddySegment, file: Caddyfile): CaddyPool {
  const { block, from, to, words, parent } = segment;
  const upstreams = readUpstreams(segment);
  const transport = detectTransport(segment, upstreams);
  const value = (name: string) => findDirective(block, name)?.args[0];
  const timeouts = findTimeoutDirectives(segment, file);
  const asksState = findHealthUri(segment)?.args[0]?.text === "/v1/state";
  return {
    subject: `site ${site.addresses[0]?.text ?? ""}, reverse_proxy`,
    isAnonymous: true,
    position: file.at(from, words.at(-1)?.to ?? to),
    site,
    segment,
    upstreams,
    servers: upstreams.map(({ word, host, port, dynamic }) => ({
      name: word.text,
      host,
      ...(port !== undefined && { port }),
      position: file.at(word.from, word.to),
      ...(dynamic !== undefined && { takes: "all" as const }),
    })),
    transport,
    verifiesServers: transport === "tls" && verifiesAgainstOneFile(segment),
    check: readCheck(segment, transport, file),
    ...(findHealthUri(segment) !== undefined && computeDetection(readSchedule(segment, file))),
    cutsSessions: false,
    cannotCloseConnections: true,
    saysLeaderProxy: isLeaderProxy(file.text.slice(from, to)),
    ownText: [...(parent?.words ?? []).map(({ text }) => text), withComment(file, from, to)].join(
      " ",
    ),
    fileText: file.text,
    unevaluated: findUnevaluated(site, segment, file),
    ...readRequestSettings(
      segment,
      upstreams.some(({ port }) => isGrpcPort(port)),
      file,
    ),
    idleLimits: timeouts.flatMap((item) => readIdleLimit(item, file)),
    fixes: {
      PROXY001: {
        advice: `${asksState ? "Match" : "Set `health_uri /v1/state`, and match"} the response with \`health_body SERVER_ACTIVE\`.`,
        edits: bodyEdits(segment, file),
      },
      PROXY002: {
        edits: ["health_interval", "health_timeout"].flatMap((name) =>
          replaceAt(file, value(name), "2s"),
        ),
      },
      PROXY003: {
        advice:
          "Caddy does not close open requests when it marks an upstream down: let it forward to " +
          "`leaderlab proxy`, which does, as `leaderlab generate caddy` writes it.",
      },
      PROXY004: { advice: "Leave that timeout out, or set it to 24h." },
      PROXY005: { edits: replaceAt(file, value("health_method"), "GET") },
      PROXY006: { edits: replaceAt(file, findHealthUri(segment)?.args[0], "/v1/state") },
      PROXY007: {
        advice:
          "Write `https://` before each upstream, and name lnd's tls.cert in `transport http`, with `tls_trusted_ca_certs`.",
      },
    },
  };
}

function readUpstreams({ args, block }: CaddySegment): readonly CaddyUpstream[] {
  const [first] = args;
  const isMatcher = first !== undefined && /^(@|\*$|\/)/.test(first.text);
  const find = (directive: string) => (block ?? []).filter(({ name }) => name.text === directive);
  const words = [...args.slice(isMatcher ? 1 : 0), ...find("to").flatMap((item) => item.args)];
  // A dynamic name resolves to all nodes, so count it as two upstreams.
  const names = find("dynamic").flatMap((dynamic) => {
    const [, word, port] = dynamic.args;
    if (word === undefined) return [];
    const upstream = { word, dynamic, ...parseHostAddress(`${word.text}:${port?.text ?? ""}`) };
    return [upstream, upstream];
  });
  return [...words.map((word) => ({ word, ...parseHostAddress(word.text) })), ...names];
}

/** Determines the upstream transport. Caddy verifies certificates by default. */
function detectTransport({ block }: CaddySegment, upstreams: readonly CaddyUpstream[]): Transport {
  const names = (findDirective(block, "transport")?.block ?? []).map(({ name }) => name.text);
  const isTls =
    upstreams.some(({ scheme }) => scheme === "https://") ||
    names.some((name) => /^tls(_(?!timeout)\w+)?$/.test(name));
  if (!isTls) return "plain";
  return names.some((name) => /^tls_(insecure_skip_verify|trust\w+)$/.test(name))
    ? "tls"
    : "public-tls";
}

function findHealthUri({ block }: CaddySegment): CaddySegment | undefined {
  return findDirective(block, "health_uri") ?? findDirective(block, "health_path");
}

/** Reads the health check. If only `health_port` is set, Caddy requests `/`. */
function readCheck(segment: CaddySegment, transport: Transport, file: Caddyfile): PoolCheck {
  const { block, from, words, to } = segment;
  const find = (name: string) => findDirective(block, name);
  const port = find("health_port");
  const target = findHealthUri(segment) ?? port;
  if (target === undefined) {
    const isPassive = (block ?? []).some(({ name }) =>
      /^(fail_duration|max_fails|unhealthy_\w+)$/.test(name.text),
    );
    const position = file.at(from, words.at(-1)?.to ?? to);
    return { kind: isPassive ? "passive" : "none", position };
  }
  const [body, method] = [find("health_body"), find("health_method")];
  const pattern = body?.args[0]?.text;
  const at = ({ from: start, to: end }: CaddySegment) => file.at(start, end);
  return {
    kind: "http",
    position: at(body ?? target),
    requestPosition: at(method ?? target),
    method: method?.args[0]?.text ?? "GET",
    path: findHealthUri(segment)?.args[0]?.text.replace(/\?.*$/, "") ?? "/",
    ...(port !== undefined && { port: Number(port.args[0]?.text) }),
    transport,
    ...parseExpectedStatus(find("health_status")?.args[0]?.text),
    bodies: pattern === undefined ? [] : [{ pattern, isRegex: true, isNegated: false }],
    hasMacaroon: allDirectives(find("health_headers")?.block ?? []).some(({ name }) =>
      /macaroon/i.test(name.text),
    ),
  };
}

function parseExpectedStatus(text: string | undefined): Pick<HttpCheck, "acceptsStatus"> {
  if (text === undefined) return {};
  return { acceptsStatus: (status) => String(status).startsWith(text.replace(/x+$/i, "")) };
}

function readSchedule({ block }: CaddySegment, file: Caddyfile): CheckSchedule {
  const getText = (name: string) => findDirective(block, name)?.args[0]?.text ?? "";
  const intervalDirective = findDirective(block, "health_interval");
  return {
    intervalMs: parseProxyDuration(getText("health_interval"), "s") ?? 30_000,
    timeoutMs: parseProxyDuration(getText("health_timeout"), "s") ?? 5000,
    failures: Number(getText("health_fails")) || 1,
    overlaps: true,
    position: intervalDirective && file.at(intervalDirective.from, intervalDirective.to),
  };
}

function findTimeoutDirectives(
  { block }: CaddySegment,
  { options }: Caddyfile,
): readonly CaddySegment[] {
  const transport = findDirective(block, "transport");
  const servers = (options?.block ?? []).filter(({ name }) => name.text === "servers");
  const timeouts = servers.flatMap((item) => findDirective(item.block, "timeouts")?.block ?? []);
  return [
    findDirective(transport?.block, "read_timeout"),
    findDirective(transport?.block, "write_timeout"),
    findDirective(block, "stream_timeout"),
    findDirective(timeouts, "write"),
    findDirective(timeouts, "read_body"),
    findDirective(transport?.block, "response_header_timeout"),
  ].filter((item) => item !== undefined);
}

/** The timeouts that spare SubscribeState, which sends no body and gets its first message at once. */
const partialTimeouts: { readonly [name: string]: string } = {
  read_body: "a two-way stream, such as ChannelAcceptor",
  response_header_timeout: "a subscription that has had no message, such as SubscribeInvoices",
};

function readIdleLimit({ name, args, from, to }: CaddySegment, file: Caddyfile): IdleLimit[] {
  const [value] = args;
  const ms = parseProxyDuration(value?.text ?? "", "s");
  if (value === undefined || ms === undefined) return [];
  const edit = (toMs: number) => ({ position: file.at(value.from, value.to), text: `${toMs}ms` });
  const fix = { edits: replaceAt(file, value, "24h") };
  const limit = { name: name.text, ms, position: file.at(from, to), passesPings: false, fix, edit };
  const onlyCuts = partialTimeouts[name.text];
  return [onlyCuts === undefined ? limit : { ...limit, onlyCuts }];
}

/** The directive that matches a serving leader. Backticks avoid escaping the quotes. */
const healthBody = 'health_body `"state":"SERVER_ACTIVE"`';

function bodyEdits(segment: CaddySegment, file: Caddyfile): readonly Edit[] {
  const body = findDirective(segment.block, "health_body");
  if (body !== undefined) return replaceAt(file, body, healthBody);
  const uri = findHealthUri(segment);
  if (uri?.args[0]?.text.startsWith("/v1/state") !== true) return [];
  return replaceAt(file, { from: uri.to, to: uri.to }, `\n${uri.indent}${healthBody}`);
}

/** Returns whether upstreams are verified against one file. With several, each may have its own. */
function verifiesAgainstOneFile({ block }: CaddySegment): boolean {
  const options = findDirective(block, "transport")?.block;
  const caDirective =
    findDirective(options, "tls_trust_pool") ?? findDirective(options, "tls_trusted_ca_certs");
  const files = allDirectives(caDirective === undefined ? [] : [caDirective])
    .flatMap(({ args }) => args)
    .filter(({ text }) => text !== "file" && text !== "inline");
  return files.length <= 1 && findDirective(options, "tls_insecure_skip_verify") === undefined;
}
