import {
  type IdleLimit,
  isGrpcPort,
  memoize,
  type Notice,
  type PooledServer,
  type Transport,
} from "@leaderlab/check-model";
import { type CheckSchedule, computeDetection } from "../common/detection.ts";
import { parseProxyDuration } from "../common/time-span.ts";
import { withComment } from "../text/config-text.ts";
import {
  acceptsLndCertificate,
  type CheckLines,
  detectCheckTransport,
  pickTransport,
  readCheckLines,
  readHealthCheck,
} from "./haproxy-check.ts";
import { buildFixes } from "./haproxy-fixes.ts";
import type { HaproxyPool } from "./haproxy-pool.ts";
import { readRequestSettings } from "./haproxy-requests.ts";
import { type HaproxyServer, readServers } from "./haproxy-server.ts";
import { findUnevaluated } from "./haproxy-unevaluated.ts";
import {
  type HaproxyFile,
  type HaproxySection,
  lastLine,
  listSections,
  startsWith,
} from "./read-haproxy.ts";

/** Returns a pool for each `backend` and `listen` section that has servers. */
export function haproxyPools(file: HaproxyFile, notices: Notice[]): readonly HaproxyPool[] {
  for (const line of file.sections.flatMap(({ lines }) => lines)) {
    // Preprocessor directives such as `.if` start with a dot.
    if (!line.words[0]?.text.startsWith(".")) continue;
    const message = `${line.words[0].text} is not evaluated: the lines under it are treated as active`;
    notices.push({ message, position: file.at(line.from, line.to) });
  }
  const checkOnly = findCheckOnlyBackends(file);
  return file.sections
    .filter(({ kind }) => kind === "backend" || kind === "listen")
    .map((section) => readPool(section, file, checkOnly.has(section)))
    .filter(({ servers }) => servers.length > 0);
}

/** Returns the backends whose health checks are tracked, but which get no sessions of their own. */
function findCheckOnlyBackends(file: HaproxyFile): ReadonlySet<HaproxySection> {
  const targets = new Set(file.sections.flatMap(listBackendNames));
  // A name that HAProxy computes from a request or a variable can select any backend.
  if ([...targets].some((name) => /[%$]/.test(name))) return new Set();
  // Skip the sections that get no traffic here, since their frontends must be in another file.
  const tracked = file.sections
    .filter(({ kind, name = "" }) => kind === "listen" || targets.has(name))
    .flatMap((section) => findTrackedSection(readServers(section), file) ?? []);
  return new Set(tracked.filter(({ kind, name = "" }) => kind === "backend" && !targets.has(name)));
}

function readPool(section: HaproxySection, file: HaproxyFile, isCheckOnly: boolean): HaproxyPool {
  const { head } = section;
  const servers = readServers(section);
  const checkedSection = findTrackedSection(servers, file) ?? section;
  const checkedServers = checkedSection === section ? servers : readServers(checkedSection);
  const checkLines = readCheckLines(checkedSection);
  const frontends = section.kind === "listen" ? [section] : findFrontends(section, file);
  // HAProxy's own default is TCP.
  const mode = lastLine(section, "mode")?.words[1]?.text === "http" ? "http" : "tcp";
  const skipsVerification = listSections(file, "global").some((item) =>
    item.lines.some((line) => startsWith(line, "ssl-server-verify", "none")),
  );
  const sectionCheck = readHealthCheck(
    checkLines,
    checkedServers,
    { head: checkedSection.head, skipsVerification },
    file,
  );
  // A tracked check goes to the port of the tracked servers, unless it names its own.
  const port = checkedSection === section ? undefined : checkedServers[0]?.port;
  const check =
    port === undefined || sectionCheck.kind === "none" ? sectionCheck : { port, ...sectionCheck };
  // The pool's detection time is that of its slowest server.
  const [detection] = checkedServers
    .filter(({ options }) => options.has("check"))
    .map((server) => computeDetection(readSchedule(server, checkedSection, file)))
    .toSorted((a, b) => (b.detectMs ?? 0) - (a.detectMs ?? 0));
  const route = { mode, frontends, skipsVerification } as const;
  const transport = pickTransport(servers.map((server) => detectTransport(server, route)));
  const pooled = servers.flatMap((server) => {
    const serverTransport = detectTransport(server, route);
    const trackedName = server.options.get("track")?.value.split("/").at(-1);
    const checked = checkedServers.find(({ name }) => name === trackedName) ?? server;
    const checkTransport = detectCheckTransport(checkLines.connects, checked, skipsVerification);
    return Array.from({ length: server.count }, () => ({
      ...toPooledServer(server, checkLines, file),
      ...explainWrongTrack(server, checked, checkedServers),
      ...(serverTransport !== undefined &&
        serverTransport !== transport && { transport: serverTransport }),
      ...(check.kind === "http" && checkTransport !== check.transport && { checkTransport }),
    }));
  });
  const pool = {
    subject: `${section.kind} ${section.name ?? ""}`.trim(),
    position: file.at(head.from, head.to),
    section,
    mode,
    haproxyServers: servers,
    servers: pooled,
    check,
    ...(transport !== undefined && { transport }),
    verifiesServers: verifiesAgainstOneFile(servers, skipsVerification),
    ...detection,
    cutsSessions: isCheckOnly || pooled.every(({ cutsSessions }) => cutsSessions),
    idleLimits: readIdleLimits({ section, servers, mode, frontends }, file),
    ...(mode === "http" &&
      !isCheckOnly &&
      readRequestSettings({ section, servers, frontends }, file)),
    ownText: [section, ...frontends]
      .map((item) => withComment(file, item.head.from, item.lines.at(-1)?.nextFrom ?? head.to))
      .join("\n"),
    fileText: file.text,
    unevaluated: findUnevaluated(
      { sections: [section, checkedSection, ...frontends], checkLines, checkedServers },
      file,
    ),
  } as const;
  return { ...pool, fixes: buildFixes({ ...pool, checkLines, file }) };
}

function toPooledServer(
  { name, host, port, address, options }: HaproxyServer,
  { connects }: CheckLines,
  file: HaproxyFile,
): PooledServer {
  const hasConnectPort = connects.some(({ words }) => words.some(({ text }) => text === "port"));
  const checkPort = hasConnectPort ? undefined : Number(options.get("port")?.value) || port;
  const resolvers = options.get("resolvers")?.value;
  const isDefined = listSections(file, "resolvers").some(({ name }) => name === resolvers);
  // HAProxy defines the section `default` itself.
  const lacksResolvers = resolvers !== undefined && resolvers !== "default" && !isDefined;
  const refusal = {
    message: `there is no resolvers section called ${resolvers}, so HAProxy does not start`,
    advice: `Name an existing section, or add \`resolvers ${resolvers}\` with \`parse-resolv-conf\`.`,
  };
  return {
    name,
    host,
    ...(port !== undefined && { port }),
    position: file.at(address.from, address.to),
    cutsSessions: options.get("on-marked-down")?.value === "shutdown-sessions",
    ...(checkPort !== undefined && options.has("check") && { checkPort }),
    ...(resolvers === undefined ? { isResolvedOnce: true } : { takes: "unused" }),
    ...(lacksResolvers && { refusal }),
  };
}

/** Reports a server that tracks another node's health check, although its own node has one. */
function explainWrongTrack(
  { name, host }: HaproxyServer,
  tracked: HaproxyServer,
  checkedServers: readonly HaproxyServer[],
): Pick<PooledServer, "refusal"> {
  const sameHost = checkedServers.find((server) => server.host === host);
  if (sameHost === undefined || tracked.host === host) return {};
  const message = `server ${name} tracks the health of ${tracked.host}, so it gets traffic while that node leads, and none while ${host} does`;
  return { refusal: { message, advice: `Track ${sameHost.name} instead of ${tracked.name}.` } };
}

function findTrackedSection(
  servers: readonly HaproxyServer[],
  file: HaproxyFile,
): HaproxySection | undefined {
  const trackedNames = servers.map(
    ({ options }) => /^(.*)\//.exec(options.get("track")?.value ?? "")?.[1],
  );
  if (trackedNames.every((name) => name === undefined)) return undefined;
  return file.sections.find(
    ({ kind, name }) =>
      /^(?:backend|listen)$/.test(kind) && name !== undefined && trackedNames.includes(name),
  );
}

interface TrafficPath {
  readonly mode: "tcp" | "http";
  readonly frontends: readonly HaproxySection[];
}

/** Determines the upstream transport. Returns undefined for TLS passthrough. */
function detectTransport(
  server: HaproxyServer,
  { mode, frontends, skipsVerification }: TrafficPath & { readonly skipsVerification: boolean },
): Transport | undefined {
  if (server.options.has("ssl"))
    return skipsVerification || acceptsLndCertificate(server) ? "tls" : "public-tls";
  const terminatesTls = frontends
    .flatMap(({ lines }) => lines.filter((line) => startsWith(line, "bind")))
    .some(({ words }) => words.some(({ text }) => text === "ssl"));
  return mode === "http" || terminatesTls ? "plain" : undefined;
}

function verifiesAgainstOneFile(
  servers: readonly HaproxyServer[],
  skipsVerification: boolean,
): boolean {
  const files = servers.map(({ options }) => {
    const verify = options.get("verify")?.value ?? (skipsVerification ? "none" : "required");
    return options.has("ssl") && verify !== "none" ? options.get("ca-file")?.value : undefined;
  });
  return files.every((file) => file !== undefined && file === files[0]);
}

const defaultInterMs = 2000;
const defaultFall = 3;

function readSchedule(
  { options, ownOptions }: HaproxyServer,
  section: HaproxySection,
  file: HaproxyFile,
): CheckSchedule {
  const readDuration = (name: string) => parseProxyDuration(options.get(name)?.value ?? "", "ms");
  const intervalMs = readDuration("inter") ?? defaultInterMs;
  const checkTimeoutMs = parseProxyDuration(
    lastLine(section, "timeout", "check")?.words[2]?.text ?? "",
    "ms",
  );
  const scheduleOption =
    ownOptions.get("inter") ??
    ownOptions.get("fall") ??
    options.get("inter") ??
    options.get("fall");
  return {
    intervalMs,
    fastIntervalMs: readDuration("fastinter") ?? intervalMs,
    // Without `timeout check` a check may take as long as the interval.
    timeoutMs: checkTimeoutMs ?? intervalMs,
    failures: Number(options.get("fall")?.value) || defaultFall,
    position: scheduleOption && file.at(scheduleOption.option.from, scheduleOption.word.to),
  };
}

/**
 * Returns the idle timeouts. `timeout tunnel` overrides the client and server timeouts in TCP mode,
 * but applies only to WebSockets in HTTP mode.
 */
function readIdleLimits(
  {
    section,
    servers,
    mode,
    frontends,
  }: TrafficPath & { readonly section: HaproxySection; readonly servers: readonly HaproxyServer[] },
  file: HaproxyFile,
): readonly IdleLimit[] {
  const isTcp = mode === "tcp";
  const passesPings = isTcp && servers.some(({ port }) => isGrpcPort(port));
  const readLimit = (scope: HaproxySection, kind: string): IdleLimit[] => {
    const line = lastLine(scope, "timeout", kind);
    const value = line?.words[2];
    const ms = parseProxyDuration(value?.text ?? "", "ms");
    if (line === undefined || value === undefined || ms === undefined) return [];
    const edit = (toMs: number) => ({ position: file.at(value.from, value.to), text: `${toMs}ms` });
    const position = file.at(line.from, value.to);
    return [{ name: `timeout ${kind}`, ms, position, passesPings, edit }];
  };
  const tunnels = readLimit(section, "tunnel");
  if (isTcp && tunnels.length > 0) return tunnels;
  const clients = isTcp ? frontends.flatMap((front) => readLimit(front, "client")) : [];
  const all = [...readLimit(section, "server"), ...clients, ...tunnels];
  const locate = ({ position }: IdleLimit) => `${position?.line}:${position?.column}`;
  return [...new Map(all.map((limit) => [locate(limit), limit])).values()];
}

export function findFrontends(
  backend: HaproxySection,
  file: HaproxyFile,
): readonly HaproxySection[] {
  return (
    indexFrontends(file)
      .get(backend.name ?? "")
      ?.map(({ section }) => section) ?? []
  );
}

const indexFrontends = memoize(({ sections }: HaproxyFile) =>
  Map.groupBy(
    sections
      .filter(({ kind }) => kind === "frontend" || kind === "listen")
      .flatMap((section) =>
        [...new Set(listBackendNames(section))].map((name) => ({ name, section })),
      ),
    ({ name }) => name,
  ),
);

function listBackendNames({ lines }: HaproxySection): readonly string[] {
  return lines.flatMap(({ words: [first, name] }) =>
    /^(default|use)_backend$/.test(first?.text ?? "") ? (name?.text ?? []) : [],
  );
}
