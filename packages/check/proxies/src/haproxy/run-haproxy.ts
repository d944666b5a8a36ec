import {
  checksLeaderProxy,
  lndPools,
  type Replacement,
  replaceRanges,
} from "@leaderlab/check-model";
import { guessProtocol } from "../common/guess-protocol.ts";
import { refuseSettings } from "../common/obstacles.ts";
import type {
  BackendTarget,
  ConfigArgument,
  ProxyEngine,
  RewriteTargets,
} from "../common/proxy-engine.ts";
import { admitClients } from "./haproxy-admissions.ts";
import { readCheckLines } from "./haproxy-check.ts";
import type { HaproxyPool } from "./haproxy-pool.ts";
import { findFrontends, haproxyPools } from "./haproxy-pools.ts";
import type { HaproxyServer } from "./haproxy-server.ts";
import {
  type HaproxyFile,
  type HaproxyLine,
  type HaproxySection,
  readHaproxy,
  startsWith,
} from "./read-haproxy.ts";

/** The settings of the process and of its TLS towards clients, for which the lab has its own. */
const droppedGlobals =
  /^(daemon|chroot|user|group|uid|gid|stats|master-worker|nbproc|nbthread|cpu-map|localpeer|setcap|ulimit-n|ssl-(dh-|default-bind-).*)$/;
/** A run never needs more. With a higher `maxconn`, HAProxy may ask for more files than it can open here. */
const maxLabConnections = 4096;
/** Settings that are removed from every section, because they use other machines or programs. */
const droppedSettings = /^(log|email-alert)$/;
/** The settings whose arguments are about requests, so that `/a` is a file only after `-f` or `file`. */
const requestSettings =
  /^(acl|(http|tcp)-[\w-]+|option|use[-_]\w+|redirect|stats|stick|monitor[\w-]*|errorloc\d*|cookie|re(q|sp)\w+)$/;
/** These only run with `--run-anything`, and then need their real files. */
const scriptSettings = /^(external-check|lua-)/;
/** Sections that are removed entirely, because they use other machines or programs. */
const droppedSections = /^(peers|mailers|program|ring|log-forward|resolvers|crt-store|acme)$/;
/** Options of `server` that only make sense in the user's own environment. */
const hostSpecificOptions =
  /^(resolvers|init-addr|addr|resolve-prefer|resolve-net|resolve-opts|source)$/;

/** Runs HAProxy in the foreground, without privileges. */
export const haproxyEngine: ProxyEngine = {
  program: { name: "haproxy" },
  fileName: "haproxy.cfg",
  runsPrograms: /^\s*(external-check\s+command|lua-load(-per-thread)?)\s/,
  findObstacle: refuseSettings(
    /^\s*(dispatch|option transparent)\b|^\s*(?:default-)?server[^#]*\s(agent-check|socks4)\b/,
  ),
  needsSharedPorts: (source) => checksTwoPorts(readHaproxy(source)),
  listArguments(source) {
    const file = readHaproxy(source);
    return file.sections.flatMap(({ lines }) => lines.flatMap((line) => listArguments(line, file)));
  },
  forLab(source, rewriteTargets) {
    const file = readHaproxy(source);
    // Each simulated node has its own ports, so move `http-check connect port` to the server lines.
    const targets = { ...rewriteTargets, movesCheckPort: !checksTwoPorts(file) };
    const pools = haproxyPools(file, []).map((pool) => {
      const traffic = detectProtocol(pool, file);
      const addresses = pool.haproxyServers.map((server) => ({
        host: server.host,
        replace: (address: string, backend: BackendTarget | undefined) =>
          redirectServer(server, pool, { address, backend, traffic, targets, file }),
      }));
      return { ...pool, traffic, addresses };
    });
    const binds = file.sections
      .filter(({ kind }) => kind === "frontend" || kind === "listen")
      .flatMap((section) =>
        section.lines.filter((line) => startsWith(line, "bind")).map((line) => ({ section, line })),
      );
    const leadsTo = (section: HaproxySection) => (pool: HaproxyPool) =>
      pool.section === section || findFrontends(pool.section, file).includes(section);
    const frontends = binds.map(({ section, line }) => ({
      pools: pools.filter(leadsTo(section)),
      listen: (port: number) => [rewriteBind(line, port, targets)],
    }));
    // A backend's frontend may be in another file, so add one if there is none.
    const withoutFrontend = pools.filter(
      (pool) => !frontends.some((listener) => listener.pools.includes(pool)),
    );
    return {
      pools,
      fronts: [
        ...frontends,
        ...withoutFrontend.map((pool) => createFrontend(pool, source.text.length)),
      ],
      changes: file.sections.flatMap((section) => rewriteSection(section, targets)),
      admissions: admitClients(file),
      hint: "no frontend with a `bind` uses a backend that belongs to lnd",
    };
  },
  validateArgs: (path) => ["-c", "-f", path],
  runArgs: (path) => ["-db", "-f", path],
};

interface HaproxyTargets extends RewriteTargets {
  readonly movesCheckPort: boolean;
}

const hasPort = ({ words }: HaproxyLine) => words.some(({ text }) => text === "port");

function checksTwoPorts(file: HaproxyFile): boolean {
  const lndSections = lndPools(haproxyPools(file, [])).map(({ section }) => section);
  return file.sections
    .filter((section) => section.kind === "defaults" || lndSections.includes(section))
    .map((section) => readCheckLines(section).connects)
    .some((connects) => connects.some(hasPort) && !connects.every(hasPort));
}

/** Moves a `bind` to loopback. It keeps only the options that choose the protocol. */
function rewriteBind({ words, from, to }: HaproxyLine, port: number, targets: RewriteTargets) {
  const options = words.flatMap(({ text }, index) => {
    if (text === "ssl") return ` ssl crt ${targets.certificate.both}`;
    if (text === "no-alpn") return ` ${text}`;
    return /^(alpn|proto)$/.test(text) ? ` ${text} ${words[index + 1]?.text}` : [];
  });
  const isQuic = words[1]?.text.startsWith("quic") === true;
  return { from, to, text: `bind 127.0.0.1:${port}${isQuic ? "" : options.join("")}` };
}

function listArguments({ words, from, to }: HaproxyLine, { text }: HaproxyFile): ConfigArgument[] {
  const name = words[0]?.text ?? "";
  if (scriptSettings.test(name)) return [];
  // Converters and actions take their file in parentheses, as in `map_beg(/etc/hosts.map)`.
  const maps = [...text.slice(from, to).matchAll(/(?<=\b(?:map\w*|(?:add|del)-acl)\()[^,)]+/g)].map(
    ({ 0: path, index }) => ({
      from: from + index,
      to: from + index + path.length,
      text: path,
      keyword: "map",
    }),
  );
  const args = words.slice(1).flatMap((word, index) => {
    const previous = words[index]?.text ?? "";
    if (requestSettings.test(name) && !/^-f$|file$/.test(previous)) return [];
    return { ...word, keyword: `${name} ${previous}` };
  });
  return [...maps, ...args];
}

function createFrontend<Pool extends HaproxyPool>(pool: Pool, end: number) {
  const { mode, section } = pool;
  const head = `\nfrontend for_${section.name}\n    mode ${mode}\n    default_backend ${section.name}`;
  return {
    pools: [pool],
    listen: (port: number) => [
      { from: end, to: end, text: `${head}\n    bind 127.0.0.1:${port}\n` },
    ],
  };
}

function detectProtocol(pool: HaproxyPool, file: HaproxyFile) {
  const sections = [...findFrontends(pool.section, file), pool.section];
  const binds = sections.flatMap(({ lines }) =>
    lines
      .filter((line) => startsWith(line, "bind"))
      .map(({ words }) => Number(/:(\d+)$/.exec(words[1]?.text ?? "")?.[1])),
  );
  const isHttp2 = pool.haproxyServers.some(({ options }) => options.get("proto")?.value === "h2");
  return guessProtocol({
    ports: [...pool.servers.map(({ port }) => port), ...binds],
    names: sections.map(({ name }) => name ?? ""),
    otherwise: isHttp2 || pool.mode === "tcp" ? "grpc" : "rest",
  });
}

interface ServerTarget {
  readonly address: string;
  readonly backend: BackendTarget | undefined;
  readonly traffic: "grpc" | "rest";
  readonly targets: HaproxyTargets;
  readonly file: HaproxyFile;
}

function redirectServer(
  { address: word, count, line, name, options }: HaproxyServer,
  { check, section }: HaproxyPool,
  { address, backend, traffic, targets, file }: ServerTarget,
): readonly Replacement[] {
  if (backend === undefined) {
    // The check's own port would be a real program on this machine.
    const closedPort = { from: line.to, to: line.to, text: options.has("port") ? " port 1" : "" };
    return [{ ...word, text: address }, closedPort];
  }
  const adminPort = checksLeaderProxy(check) ? backend.adminPort : undefined;
  const hasMovedPort = targets.movesCheckPort && readCheckLines(section).connects.some(hasPort);
  // Adding `port` stops the check from inheriting the server's `ssl`, so it then needs `check-ssl`.
  const losesTls =
    hasMovedPort &&
    options.has("ssl") &&
    !["port", "addr", "no-check-ssl"].some((name) => options.has(name));
  const formatCheckPort = ({ restPort }: BackendTarget) =>
    adminPort !== undefined || hasMovedPort || options.has("port")
      ? `${losesTls ? " check-ssl" : ""} port ${adminPort ?? restPort}`
      : "";
  if (count === 1) {
    return [
      { ...word, text: address },
      { from: line.to, to: line.to, text: formatCheckPort(backend) },
    ];
  }
  // Expand a `server-template` to one server per simulated node.
  const head = { from: 0, to: word.to, text: "" };
  const optionText = replaceRanges(file.text.slice(0, line.to), [
    head,
    ...rewriteOptions(line, targets),
  ]);
  const servers = targets.nodes.map((node, index) => {
    const nodeAddress = `${node.host}:${traffic === "grpc" ? node.grpcPort : node.restPort}`;
    return `${line.indent}server ${name}${index + 1} ${nodeAddress}${optionText}${formatCheckPort(node)}`;
  });
  return [{ from: line.from - line.indent.length, to: line.to, text: servers.join("\n") }];
}

function rewriteSection(
  { kind, head, lines }: HaproxySection,
  targets: HaproxyTargets,
): readonly Replacement[] {
  const removeLine = ({ from, to }: HaproxyLine) => ({ from, to, text: "" });
  if (droppedSections.test(kind)) return [head, ...lines].map(removeLine);
  return lines.flatMap((line) => {
    const name = line.words[0]?.text ?? "";
    if (name === "maxconn" && Number(line.words[1]?.text) > maxLabConnections)
      return [{ from: line.from, to: line.to, text: `maxconn ${maxLabConnections}` }];
    const isDropped =
      droppedSettings.test(name) || (kind === "global" && droppedGlobals.test(name));
    return isDropped ? [removeLine(line)] : rewriteOptions(line, targets);
  });
}

function rewriteOptions(
  { words }: HaproxyLine,
  { nodes, movesCheckPort }: HaproxyTargets,
): readonly Replacement[] {
  const name = words[0]?.text ?? "";
  const isConnect = /^(http|tcp)-check$/.test(name) && words[1]?.text === "connect";
  if (!isConnect && !/^(server|default-server|server-template)$/.test(name)) return [];
  return words.flatMap((word, index): readonly Replacement[] => {
    const value = words[index + 1];
    if (index === 0 || value === undefined) return [];
    const replaceOption = (text: string) => [{ from: word.from, to: value.to, text }];
    if (hostSpecificOptions.test(word.text)) return replaceOption("");
    if (word.text === "port" && isConnect)
      return replaceOption(movesCheckPort ? "" : `port ${nodes[0]?.restPort}`);
    // HAProxy verifies the certificate against the name that it sends.
    if (word.text === "sni" && !isConnect) return replaceOption("sni str(localhost)");
    if (/^(check-)?sni$/.test(word.text)) return replaceOption(`${word.text} localhost`);
    return word.text === "verifyhost" ? replaceOption("verifyhost localhost") : [];
  });
}
