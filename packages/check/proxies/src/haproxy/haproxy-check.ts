import type { BodyMatch, HttpCheck, PoolCheck, Position, Transport } from "@leaderlab/check-model";
import { parseRequestLine } from "../text/http-request.ts";
import type { HaproxyServer } from "./haproxy-server.ts";
import {
  type HaproxyFile,
  type HaproxyLine,
  type HaproxySection,
  type HaproxyWord,
  linesWithDefaults,
  startsWith,
} from "./read-haproxy.ts";

/** The lines that define a backend's check. */
export interface CheckLines {
  /** `option httpchk`, or another `option …chk`. */
  readonly option: HaproxyLine | undefined;
  /** The kind of check, such as `httpchk`, `tcp-check` or `ssl-hello-chk`. */
  readonly kind: string | undefined;
  readonly sends: readonly HaproxyLine[];
  readonly connects: readonly HaproxyLine[];
  readonly expects: readonly HaproxyLine[];
}

/** Collects a section's health-check lines. Its own rules replace those in `defaults`. */
export function readCheckLines(section: HaproxySection): CheckLines {
  let option: HaproxyLine | undefined;
  for (const line of linesWithDefaults(section)) {
    const [first, second, third] = line.words.map(({ text }) => text);
    if (first === "option" && /chk$|-check$/.test(second ?? "")) option = line;
    if (first === "no" && second === "option" && option?.words[1]?.text === third) {
      option = undefined;
    }
  }
  const kind = option?.words[1]?.text;
  const isRule = (line: HaproxyLine) =>
    startsWith(line, kind === "tcp-check" ? "tcp-check" : "http-check");
  const sectionRules = section.lines.filter(isRule);
  const rules =
    sectionRules.length > 0 ? sectionRules : (section.defaults?.lines.filter(isRule) ?? []);
  const filterRules = (action: RegExp) =>
    rules.filter(({ words }) => action.test(words[1]?.text ?? ""));
  return {
    option,
    kind,
    sends: filterRules(/^send(-lf)?$/),
    connects: filterRules(/^connect$/),
    expects: filterRules(/^expect$/),
  };
}

/** Reads an HTTP check's request from `option httpchk [method] path` or `http-check send`. */
export function readCheckRequest({ option, sends }: CheckLines): {
  readonly method: HaproxyWord | undefined;
  readonly path: HaproxyWord | undefined;
} {
  const optionArgs = option?.words.slice(2, 4) ?? [];
  const sent = sends.flatMap(({ words }) => words);
  const wordAfter = (name: RegExp) => sent[sent.findLastIndex(({ text }) => name.test(text)) + 1];
  const has = (name: RegExp) => sent.some(({ text }) => name.test(text));
  const optionMethod = optionArgs.length === 2 ? optionArgs[0] : undefined;
  return {
    method: has(/^meth$/) ? wordAfter(/^meth$/) : optionMethod,
    path: has(/^uri(-lf)?$/) ? wordAfter(/^uri(-lf)?$/) : optionArgs.at(-1),
  };
}

function readExpectations(
  expects: readonly HaproxyLine[],
): Pick<HttpCheck, "bodies" | "acceptsStatus"> {
  const bodies: BodyMatch[] = [];
  let acceptsStatus: HttpCheck["acceptsStatus"];
  for (const { words } of expects) {
    const at = words.findIndex(({ text }) => /^r?(string|status|binary)(-lf)?$/.test(text));
    const pattern = words[at + 1]?.text;
    const kind = words[at]?.text.replace("-lf", "") ?? "";
    if (at < 0 || pattern === undefined) continue;
    const isNegated = words[at - 1]?.text === "!";
    const isRegex = kind.startsWith("r");
    if (kind.endsWith("status")) {
      acceptsStatus = (status) =>
        (isRegex ? new RegExp(pattern).test(String(status)) : isInRanges(status, pattern)) !==
        isNegated;
    } else {
      const text = kind === "binary" ? Buffer.from(pattern, "hex").toString() : pattern;
      bodies.push({ pattern: text, isRegex, isNegated });
    }
  }
  return { bodies, ...(acceptsStatus !== undefined && { acceptsStatus }) };
}

function isInRanges(status: number, ranges: string): boolean {
  return ranges.split(",").some((range) => {
    const [first, last = first] = range.split("-").map(Number);
    return first !== undefined && last !== undefined && status >= first && status <= last;
  });
}

/** Determines how a backend's servers are health-checked. */
export function readHealthCheck(
  lines: CheckLines,
  servers: readonly HaproxyServer[],
  { head, skipsVerification }: { readonly head: HaproxyLine; readonly skipsVerification: boolean },
  { at }: HaproxyFile,
): PoolCheck {
  const locate = ({ from, to }: HaproxyLine): Position => at(from, to);
  const { option, kind, sends, connects, expects } = lines;
  const agent = servers.flatMap(({ options }) => options.get("agent-check") ?? [])[0];
  if (agent !== undefined) {
    const position = at(agent.option.from, agent.option.to);
    return { kind: "unknown", position, reason: "relies on an agent (agent-check)" };
  }
  if (!servers.every(({ options }) => options.has("check") || options.has("track"))) {
    return { kind: "none", position: locate(head) };
  }
  const position = locate(expects.at(-1) ?? option ?? head);
  if (kind === "external-check") {
    return { kind: "unknown", position, reason: "asks a program (external-check)" };
  }
  const { method, path } = readCheckRequest(lines);
  const sent = kind === "tcp-check" ? sends.at(-1) : undefined;
  const text = sends.map(({ words }) => words[2]?.text).join("");
  const request =
    kind === "httpchk"
      ? { method: method?.text ?? "OPTIONS", path: path?.text.replace(/\?.*$/, "") ?? "/" }
      : parseRequestLine(text);
  if (sent !== undefined && expects.length > 0 && request === undefined) {
    const reason = "sends custom data (tcp-check send)";
    return { kind: "unknown", position: locate(sent), reason };
  }
  const port = readCheckPort(connects, servers[0]);
  if (request === undefined || (kind === "tcp-check" && expects.length === 0)) {
    return { kind: "tcp", position, ...(port !== undefined && { port }) };
  }
  const expected = readExpectations(expects);
  return {
    kind: "http",
    position: expected.bodies.length === 0 ? locate(option ?? head) : position,
    requestPosition: locate(sends.at(-1) ?? option ?? head),
    ...request,
    ...(port !== undefined && { port }),
    transport:
      pickTransport(
        servers.map((server) => detectCheckTransport(connects, server, skipsVerification)),
      ) ?? "plain",
    ...expected,
    hasMacaroon: [...(option?.words ?? []), ...sends.flatMap(({ words }) => words)].some(
      ({ text }) => /macaroon/i.test(text),
    ),
  };
}

function readCheckPort(connects: readonly HaproxyLine[], server: HaproxyServer | undefined) {
  const words = connects.flatMap((line) => line.words.map(({ text }) => text));
  const text = words.includes("port")
    ? words[words.lastIndexOf("port") + 1]
    : server?.options.get("port")?.value;
  const port = Number(text);
  return text === undefined || Number.isNaN(port) ? undefined : port;
}

/** Returns a check's transport. It inherits the server's `ssl` unless it has its own port or address. */
export function detectCheckTransport(
  connects: readonly HaproxyLine[],
  server: HaproxyServer | undefined,
  skipsVerification: boolean,
): Transport {
  const has = (name: string) => server?.options.has(name) === true;
  const words = connects.flatMap((line) => line.words.slice(2).map(({ text }) => text));
  const hasOwnTarget = has("port") || has("addr");
  const inheritsSsl = has("ssl") && !hasOwnTarget && !has("no-check-ssl");
  const serverUsesTls = has("check-ssl") || inheritsSsl;
  const usesServerOptions = words.length === 0 || words.includes("default");
  const isTls = words.includes("ssl") || (usesServerOptions && serverUsesTls);
  if (!isTls) return "plain";
  return skipsVerification || acceptsLndCertificate(server) ? "tls" : "public-tls";
}

/** Picks one transport for a whole pool. Servers that use another one are judged separately. */
export function pickTransport(all: readonly (Transport | undefined)[]): Transport | undefined {
  return all.includes("tls") ? "tls" : all[0];
}

/** Returns whether a server's TLS options accept lnd's self-signed certificate. */
export function acceptsLndCertificate(server: HaproxyServer | undefined): boolean {
  const { options } = server ?? {};
  return options?.get("verify")?.value === "none" || options?.has("ca-file") === true;
}
