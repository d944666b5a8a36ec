import {
  type IdleLimit,
  isGrpcPort,
  type Transport,
} from "../../../model/deployment/proxied-pool.ts";
import type { Notice } from "../../../model/finding.ts";
import { type CheckSchedule, detectionOf } from "../detection.ts";
import { withComment } from "../text/config-text.ts";
import { spanMs } from "../time-span.ts";
import { acceptsLnd, checkLinesOf, checkOf } from "./haproxy-check.ts";
import { fixesOf } from "./haproxy-fixes.ts";
import type { HaproxyPool } from "./haproxy-pool.ts";
import { type HaproxyServer, serversOf } from "./haproxy-server.ts";
import { type HaproxyFile, type HaproxySection, lastLine, startsWith } from "./read-haproxy.ts";

/** The pools of a configuration; a `server-template` counts as at least two servers. */
export function haproxyPools(file: HaproxyFile, notices: Notice[]): readonly HaproxyPool[] {
  for (const line of file.sections.flatMap(({ lines }) => lines)) {
    if (!line.words[0]?.text.startsWith(".")) continue;
    const message = `${line.words[0].text} is not evaluated: the lines under it are treated as active`;
    notices.push({ message, position: file.at(line.from, line.to) });
  }
  return file.sections
    .filter(({ kind }) => kind === "backend" || kind === "listen")
    .map((section) => poolOf(section, file))
    .filter(({ servers }) => servers.length > 0);
}

function poolOf(section: HaproxySection, file: HaproxyFile): HaproxyPool {
  const { head } = section;
  const servers = serversOf(section);
  const watched = trackedSection(servers, file) ?? section;
  const watchedServers = watched === section ? servers : serversOf(watched);
  const checkLines = checkLinesOf(watched);
  const fronts = section.kind === "listen" ? [section] : frontendsOf(section, file);
  // HAProxy's own default is TCP.
  const mode = lastLine(section, "mode")?.words[1]?.text === "http" ? "http" : "tcp";
  const trustsAll = file.sections.some((one) =>
    one.lines.some((line) => startsWith(line, "ssl-server-verify", "none")),
  );
  const own = checkOf(checkLines, watchedServers, { head: watched.head, trustsAll }, file);
  const port = watched === section ? undefined : watchedServers[0]?.port;
  const check = port === undefined || own.kind === "none" ? own : { port, ...own };
  const schedule = scheduleOf(watchedServers, watched, file);
  const transport = transportOf(servers, { mode, fronts, trustsAll });
  const pool = {
    subject: `${section.kind} ${section.name ?? ""}`.trim(),
    position: file.at(head.from, head.to),
    section,
    mode,
    haproxyServers: servers,
    servers: servers.flatMap(({ name, host, port, address, count }) =>
      Array.from({ length: count }, () => ({
        name,
        host,
        ...(port !== undefined && { port }),
        position: file.at(address.from, address.to),
      })),
    ),
    check,
    ...(transport !== undefined && { transport }),
    ...(schedule !== undefined && detectionOf(schedule)),
    cutsSessions: servers.every(
      ({ options }) => options.get("on-marked-down")?.value === "shutdown-sessions",
    ),
    idleLimits: idleLimitsOf({ section, servers, mode, fronts }, file),
    ownText: [section, ...fronts]
      .map((one) => withComment(file, one.head.from, one.lines.at(-1)?.nextFrom ?? head.to))
      .join("\n"),
    fileText: file.text,
  } as const;
  return { ...pool, fixes: fixesOf({ ...pool, checkLines, file }) };
}

/** The section whose checks decide about servers with `track section/server`. */
function trackedSection(
  servers: readonly HaproxyServer[],
  file: HaproxyFile,
): HaproxySection | undefined {
  const followed = servers.map(({ options }) => options.get("track")?.value.split("/")[0]);
  return file.sections.find(({ name }) => name !== undefined && followed.includes(name));
}

interface Route {
  readonly mode: "tcp" | "http";
  readonly fronts: readonly HaproxySection[];
}

/** Undefined where clients' own TLS goes through. */
function transportOf(
  [server]: readonly HaproxyServer[],
  { mode, fronts, trustsAll }: Route & { readonly trustsAll: boolean },
): Transport | undefined {
  if (server?.options.has("ssl")) return trustsAll || acceptsLnd(server) ? "tls" : "public-tls";
  const isOpened = fronts
    .flatMap(({ lines }) => lines.filter((line) => startsWith(line, "bind")))
    .some(({ words }) => words.some(({ text }) => text === "ssl"));
  return mode === "http" || isOpened ? "plain" : undefined;
}

function scheduleOf(
  servers: readonly HaproxyServer[],
  section: HaproxySection,
  file: HaproxyFile,
): CheckSchedule | undefined {
  const options = servers.find((one) => one.options.has("check"))?.options;
  if (options === undefined) return undefined;
  const spanOf = (name: string) => spanMs(options.get(name)?.value ?? "", "ms");
  const intervalMs = spanOf("inter") ?? 2000;
  const limit = spanMs(lastLine(section, "timeout", "check")?.words[2]?.text ?? "", "ms");
  const set = options.get("inter") ?? options.get("fall");
  return {
    intervalMs,
    fastIntervalMs: spanOf("fastinter") ?? intervalMs,
    // Without `timeout check` a check may take as long as the interval.
    timeoutMs: limit ?? intervalMs,
    failures: Number(options.get("fall")?.value) || 3,
    position: set && file.at(set.option.from, set.word.to),
  };
}

/** In TCP mode `timeout tunnel` replaces the other two; in HTTP mode it applies only to WebSockets. */
function idleLimitsOf(
  {
    section,
    servers,
    mode,
    fronts,
  }: Route & { readonly section: HaproxySection; readonly servers: readonly HaproxyServer[] },
  file: HaproxyFile,
): readonly IdleLimit[] {
  const isTcp = mode === "tcp";
  const passesPings = isTcp && servers.some(({ port }) => isGrpcPort(port));
  const limitOf = (place: HaproxySection, kind: string): IdleLimit[] => {
    const line = lastLine(place, "timeout", kind);
    const value = line?.words[2];
    const ms = spanMs(value?.text ?? "", "ms");
    if (line === undefined || value === undefined || ms === undefined) return [];
    const edit = (toMs: number) => ({ position: file.at(value.from, value.to), text: `${toMs}ms` });
    const position = file.at(line.from, value.to);
    return [{ name: `timeout ${kind}`, ms, position, passesPings, edit }];
  };
  const tunnels = limitOf(section, "tunnel");
  if (isTcp && tunnels.length > 0) return tunnels;
  const clients = isTcp ? fronts.flatMap((front) => limitOf(front, "client")) : [];
  const all = [...limitOf(section, "server"), ...clients, ...tunnels];
  const placeOf = ({ position }: IdleLimit) => `${position?.line}:${position?.column}`;
  return [...new Map(all.map((limit) => [placeOf(limit), limit])).values()];
}

/** The frontends that use a backend. */
export function frontendsOf(backend: HaproxySection, file: HaproxyFile): readonly HaproxySection[] {
  return file.sections.filter(
    ({ kind, lines }) =>
      (kind === "frontend" || kind === "listen") &&
      lines.some(
        ({ words: [first, name] }) =>
          /^(default|use)_backend$/.test(first?.text ?? "") && name?.text === backend.name,
      ),
  );
}
