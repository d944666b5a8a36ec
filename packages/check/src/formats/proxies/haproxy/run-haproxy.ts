import { guessProtocol } from "../../../harness/proxies/guess-protocol.ts";
import type {
  BackendTarget,
  ProxyEngine,
  RewriteTargets,
} from "../../../harness/proxies/proxy-engine.ts";
import { lndPools } from "../../../model/deployment/lnd-pools.ts";
import type { Replacement } from "../../../model/files/replace-ranges.ts";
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

/**
 * `global` settings that are removed for the test run. They need privileges, other files or other
 * hosts, and do not affect requests.
 */
const droppedGlobals =
  /^(daemon|chroot|user|group|uid|gid|pidfile|stats|log-tag|log-send-hostname|master-worker|nbproc|nbthread|cpu-map|ca-base|crt-base|ssl-dh-param-file|server-state-base|server-state-file|localpeer|setcap|ulimit-n|node)$/;
/** Settings that are removed from every section for the same reason. */
const droppedSettings =
  /^(log|errorfile|errorfiles|email-alert|load-server-state-from-file|server-state-file-name)$/;
/** Sections that are removed entirely, because they use other machines or programs. */
const droppedSections = /^(peers|mailers|program|ring|log-forward|resolvers)$/;
/** Options of `server` and `bind` that only make sense in the user's own environment. */
const hostSpecificOptions =
  /^(resolvers|init-addr|addr|resolve-prefer|resolve-net|resolve-opts|source|user|uid|group|gid|mode|interface)$/;

/** Runs HAProxy in the foreground, without privileges. */
export const haproxyEngine: ProxyEngine = {
  program: { name: "haproxy" },
  fileName: "haproxy.cfg",
  runsPrograms: /^\s*(external-check\s+command|lua-load(-per-thread)?)\s/,
  needsSharedPorts: (source) => checksTwoPorts(readHaproxy(source)),
  forLab(source, rewriteTargets) {
    const file = readHaproxy(source);
    // Each simulated node has its own ports, so move `http-check connect port` to the server lines.
    const targets = { ...rewriteTargets, movesCheckPort: !checksTwoPorts(file) };
    const pools = haproxyPools(file, []).map((pool) => {
      const traffic = detectProtocol(pool, file);
      const addresses = pool.haproxyServers.map((server) => ({
        host: server.host,
        replace: (address: string, backend: BackendTarget | undefined) =>
          redirectServer(server, pool, { address, backend, traffic, targets }),
      }));
      return { ...pool, traffic, addresses };
    });
    const binds = file.sections
      .filter(({ kind }) => kind === "frontend" || kind === "listen")
      .flatMap((section) =>
        section.lines
          .filter((line) => startsWith(line, "bind"))
          .map((line) => ({ section, words: line.words })),
      );
    const leadsTo = (section: HaproxySection) => (pool: HaproxyPool) =>
      pool.section === section || findFrontends(pool.section, file).includes(section);
    const frontends = binds.map(({ section, words: [, address] }) => ({
      pools: pools.filter(leadsTo(section)),
      listen: (port: number) =>
        address === undefined ? [] : [{ ...address, text: `127.0.0.1:${port}` }],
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
}

function redirectServer(
  { address: word, count, line, name, options }: HaproxyServer,
  { check, section }: HaproxyPool,
  { address, backend, traffic, targets }: ServerTarget,
): readonly Replacement[] {
  if (backend === undefined) return [{ ...word, text: address }];
  const checksLeaderProxy = check.kind === "http" && /^\/(leader|ready)$/.test(check.path);
  const adminPort = checksLeaderProxy ? backend.adminPort : undefined;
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
  const optionWords = line.words.slice(4).map(({ text }) => text);
  const keptOptions = optionWords.filter(
    (text, at) =>
      !hostSpecificOptions.test(text) && !hostSpecificOptions.test(optionWords[at - 1] ?? ""),
  );
  const servers = targets.nodes.map((node, index) => {
    const nodeAddress = `${node.host}:${traffic === "grpc" ? node.grpcPort : node.restPort}`;
    return `${line.indent}server ${name}${index + 1} ${nodeAddress} ${keptOptions.join(" ")}${formatCheckPort(node)}`;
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
    const isDropped =
      droppedSettings.test(name) || (kind === "global" && droppedGlobals.test(name));
    return isDropped ? [removeLine(line)] : rewriteOptions(line, targets);
  });
}

function rewriteOptions(
  { words }: HaproxyLine,
  { nodeCertificates, certificate, nodes, movesCheckPort }: HaproxyTargets,
): readonly Replacement[] {
  const name = words[0]?.text ?? "";
  const isConnect = /^(http|tcp)-check$/.test(name) && words[1]?.text === "connect";
  const isBind = name === "bind";
  if (!isBind && !isConnect && !/^(server|default-server|server-template)$/.test(name)) return [];
  return words.flatMap((word, index): readonly Replacement[] => {
    const value = words[index + 1];
    if (index === 0 || value === undefined) return [];
    const replaceOption = (text: string) => [{ from: word.from, to: value.to, text }];
    if (hostSpecificOptions.test(word.text)) return replaceOption("");
    if (word.text === "port" && isConnect)
      return replaceOption(movesCheckPort ? "" : `port ${nodes[0]?.restPort}`);
    if (word.text === "crt" || word.text === "crt-list")
      return replaceOption(`crt ${certificate.both}`);
    if (word.text === "ca-file") return replaceOption(isBind ? "" : `ca-file ${nodeCertificates}`);
    if (word.text === "verify" && isBind) return replaceOption("");
    return word.text === "verifyhost" ? replaceOption("verifyhost localhost") : [];
  });
}
