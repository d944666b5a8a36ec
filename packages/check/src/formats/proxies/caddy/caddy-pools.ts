import { isLeaderProxy } from "../../../model/deployment/lnd-pools.ts";
import type {
  HttpCheck,
  IdleLimit,
  PoolCheck,
  ProxiedPool,
  Transport,
} from "../../../model/deployment/proxied-pool.ts";
import type { Edit } from "../../../model/finding.ts";
import { type CheckSchedule, detectionOf } from "../detection.ts";
import { addressIn, type HostAddress } from "../text/address.ts";
import { putAt, type Word, withComment } from "../text/config-text.ts";
import { allDirectives } from "../text/read-blocks.ts";
import { spanMs } from "../time-span.ts";
import type { CaddySegment, CaddySite } from "./caddy-site.ts";
import { type Caddyfile, segmentOf } from "./read-caddyfile.ts";

/** An upstream's address, and the word that contains it. */
export interface CaddyUpstream extends HostAddress {
  readonly word: Word;
  /** The `dynamic` directive that looks up its name. */
  readonly dynamic?: CaddySegment;
}

/** A `reverse_proxy` of a site. */
export interface CaddyPool extends ProxiedPool {
  readonly site: CaddySite;
  readonly segment: CaddySegment;
  readonly upstreams: readonly CaddyUpstream[];
}

/** Every `reverse_proxy` of a Caddyfile. */
export function caddyPools(file: Caddyfile): readonly CaddyPool[] {
  return file.sites.flatMap((site) =>
    allDirectives(site.segments)
      .filter(({ name }) => name.text === "reverse_proxy")
      .map((segment) => poolOf(site, segment, file)),
  );
}

function poolOf(site: CaddySite, segment: CaddySegment, file: Caddyfile): CaddyPool {
  const { block, from, to, words, parent } = segment;
  const upstreams = upstreamsOf(segment);
  const transport = transportOf(segment, upstreams);
  const value = (name: string) => segmentOf(block, name)?.args[0];
  const idle = idleSegments(segment, file);
  return {
    subject: `site ${site.addresses[0]?.text ?? ""}, reverse_proxy`,
    position: file.at(from, words.at(-1)?.to ?? to),
    site,
    segment,
    upstreams,
    servers: upstreams.map(({ word, host, port }) => ({
      name: word.text,
      host,
      ...(port !== undefined && { port }),
      position: file.at(word.from, word.to),
    })),
    transport,
    check: checkOf(segment, transport, file),
    ...(healthUri(segment) !== undefined && detectionOf(scheduleOf(segment, file))),
    cutsSessions: false,
    saysLeaderProxy: isLeaderProxy(file.text.slice(from, to)),
    ownText: [...(parent?.words ?? []).map(({ text }) => text), withComment(file, from, to)].join(
      " ",
    ),
    fileText: file.text,
    idleLimits: idle.flatMap((one) => idleLimitOf(one, file)),
    fixes: {
      PROXY001: {
        advice: "Set `health_uri /v1/state`, and match the response with `health_body`.",
        edits: bodyEdits(segment, file),
      },
      PROXY002: {
        edits: ["health_interval", "health_timeout"].flatMap((name) =>
          putAt(file, value(name), "2s"),
        ),
      },
      PROXY003: {
        advice:
          "Caddy does not close open requests when it marks an upstream down: let it forward to " +
          "`leaderlab proxy`, which does, as `leaderlab generate caddy` writes it.",
      },
      PROXY004: {
        advice:
          "Leave `read_timeout`, `write_timeout` and `stream_timeout` out, or set them to 24h.",
        edits: idle.flatMap(({ args }) => putAt(file, args[0], "24h")),
      },
      PROXY005: { edits: putAt(file, value("health_method"), "GET") },
      PROXY006: { edits: putAt(file, healthUri(segment)?.args[0], "/v1/state") },
      PROXY007: {
        advice:
          "Write `https://` before each upstream, and `tls_insecure_skip_verify` into `transport http`, or name lnd's tls.cert there.",
        edits: tlsEdits(segment, upstreams, file),
      },
    },
  };
}

function upstreamsOf({ args, block }: CaddySegment): readonly CaddyUpstream[] {
  const [first] = args;
  const isMatcher = first !== undefined && /^(@|\*$|\/)/.test(first.text);
  const of = (directive: string) => (block ?? []).filter(({ name }) => name.text === directive);
  const words = [...args.slice(isMatcher ? 1 : 0), ...of("to").flatMap((one) => one.args)];
  // A name that is looked up for each request stands for all nodes.
  const names = of("dynamic").flatMap((dynamic) => {
    const [, word, port] = dynamic.args;
    if (word === undefined) return [];
    const upstream = { word, dynamic, ...addressIn(`${word.text}:${port?.text ?? ""}`) };
    return [upstream, upstream];
  });
  return [...words.map((word) => ({ word, ...addressIn(word.text) })), ...names];
}

/** Caddy verifies certificates unless it is told otherwise. */
function transportOf({ block }: CaddySegment, upstreams: readonly CaddyUpstream[]): Transport {
  const names = (segmentOf(block, "transport")?.block ?? []).map(({ name }) => name.text);
  const isTls =
    upstreams.some(({ scheme }) => scheme === "https://") ||
    names.some((name) => /^tls(_(?!timeout)\w+)?$/.test(name));
  if (!isTls) return "plain";
  return names.some((name) => /^tls_(insecure_skip_verify|trust\w+)$/.test(name))
    ? "tls"
    : "public-tls";
}

function healthUri({ block }: CaddySegment): CaddySegment | undefined {
  return segmentOf(block, "health_uri") ?? segmentOf(block, "health_path");
}

/** Without a path but with a port Caddy asks that port for `/`. */
function checkOf(segment: CaddySegment, transport: Transport, file: Caddyfile): PoolCheck {
  const { block, from, words, to } = segment;
  const of = (name: string) => segmentOf(block, name);
  const port = of("health_port");
  const asked = healthUri(segment) ?? port;
  if (asked === undefined) {
    const isPassive = (block ?? []).some(({ name }) =>
      /^(fail_duration|max_fails|unhealthy_\w+)$/.test(name.text),
    );
    const position = file.at(from, words.at(-1)?.to ?? to);
    return { kind: isPassive ? "passive" : "none", position };
  }
  const [body, method] = [of("health_body"), of("health_method")];
  const pattern = body?.args[0]?.text;
  const at = ({ from: start, to: end }: CaddySegment) => file.at(start, end);
  return {
    kind: "http",
    position: at(body ?? asked),
    requestPosition: at(method ?? asked),
    method: method?.args[0]?.text ?? "GET",
    path: healthUri(segment)?.args[0]?.text.replace(/\?.*$/, "") ?? "/",
    ...(port !== undefined && { port: Number(port.args[0]?.text) }),
    transport,
    ...acceptedStatus(of("health_status")?.args[0]?.text),
    bodies: pattern === undefined ? [] : [{ pattern, isRegex: true, isNegated: false }],
    hasMacaroon: allDirectives(of("health_headers")?.block ?? []).some(({ name }) =>
      /macaroon/i.test(name.text),
    ),
  };
}

/** `200` or `2xx`. */
function acceptedStatus(text: string | undefined): Pick<HttpCheck, "acceptsStatus"> {
  if (text === undefined) return {};
  return { acceptsStatus: (status) => String(status).startsWith(text.replace(/x+$/i, "")) };
}

function scheduleOf({ block }: CaddySegment, file: Caddyfile): CheckSchedule {
  const textOf = (name: string) => segmentOf(block, name)?.args[0]?.text ?? "";
  const set = segmentOf(block, "health_interval");
  return {
    intervalMs: spanMs(textOf("health_interval"), "s") ?? 30_000,
    timeoutMs: spanMs(textOf("health_timeout"), "s") ?? 5000,
    failures: Number(textOf("health_fails")) || 1,
    overlaps: true,
    position: set && file.at(set.from, set.to),
  };
}

/** What cuts a response that is silent, or lasts too long. */
function idleSegments({ block }: CaddySegment, { options }: Caddyfile): readonly CaddySegment[] {
  const transport = segmentOf(block, "transport");
  const servers = (options?.block ?? []).filter(({ name }) => name.text === "servers");
  const timeouts = servers.flatMap((one) => segmentOf(one.block, "timeouts")?.block ?? []);
  return [
    segmentOf(transport?.block, "read_timeout"),
    segmentOf(transport?.block, "write_timeout"),
    segmentOf(block, "stream_timeout"),
    segmentOf(timeouts, "write"),
  ].filter((one) => one !== undefined);
}

function idleLimitOf({ name, args, from, to }: CaddySegment, file: Caddyfile): IdleLimit[] {
  const [value] = args;
  const ms = spanMs(value?.text ?? "", "s");
  if (value === undefined || ms === undefined) return [];
  const edit = (toMs: number) => ({ position: file.at(value.from, value.to), text: `${toMs}ms` });
  return [{ name: name.text, ms, position: file.at(from, to), passesPings: false, edit }];
}

/** `{"state":"SERVER_ACTIVE"}` as a regular expression, in Caddy's other quotes. */
const healthBody = 'health_body `"state":"SERVER_ACTIVE"`';

function bodyEdits(segment: CaddySegment, file: Caddyfile): readonly Edit[] {
  const body = segmentOf(segment.block, "health_body");
  if (body !== undefined) return putAt(file, body, healthBody);
  const uri = healthUri(segment);
  if (uri?.args[0]?.text.startsWith("/v1/state") !== true) return [];
  return putAt(file, { from: uri.to, to: uri.to }, `\n${uri.indent}${healthBody}`);
}

function tlsEdits(
  { block, blockFrom, indent, to }: CaddySegment,
  upstreams: readonly CaddyUpstream[],
  file: Caddyfile,
): readonly Edit[] {
  const transport = segmentOf(block, "transport");
  const after = (at: number, text: string) => putAt(file, { from: at, to: at }, text);
  const trust = "tls_insecure_skip_verify";
  const whole = `\n${indent}\ttransport http {\n${indent}\t\t${trust}\n${indent}\t}`;
  return [
    ...upstreams.flatMap(({ word, scheme }) => {
      // Only the scheme is replaced: an edit of the whole word would touch the block that is added after it.
      const from = word.from + Number(/["`]/.test(file.text.charAt(word.from)));
      return scheme === "https://"
        ? []
        : putAt(file, { from, to: from + scheme.length }, "https://");
    }),
    ...(transport?.blockFrom !== undefined
      ? after(transport.blockFrom, `\n${transport.indent}\t${trust}`)
      : blockFrom !== undefined
        ? after(blockFrom, whole)
        : after(to, ` {${whole}\n${indent}}`)),
  ];
}
