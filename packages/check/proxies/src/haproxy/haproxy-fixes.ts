import type { Edit, ProxiedPool } from "@leaderlab/check-model";
import { parseProxyDuration } from "../common/time-span.ts";
import { replaceAt } from "../text/config-text.ts";
import { type CheckLines, readCheckRequest } from "./haproxy-check.ts";
import type { HaproxyPool } from "./haproxy-pool.ts";
import type { HaproxyServer } from "./haproxy-server.ts";
import { type HaproxyFile, type HaproxyLine, lastLine, startsWith } from "./read-haproxy.ts";

interface FixContext extends Omit<HaproxyPool, "fixes"> {
  readonly checkLines: CheckLines;
  readonly file: HaproxyFile;
}

/** The rule that matches a serving leader's response. */
const expectServingRule = `http-check expect string '"state":"SERVER_ACTIVE"'`;

/** Returns a backend's advice and edits, by rule. */
export function buildFixes(pool: FixContext): ProxiedPool["fixes"] {
  const { file, checkLines } = pool;
  const { path } = readCheckRequest(checkLines);
  return {
    PROXY001: { edits: bodyEdits(pool) },
    PROXY002: { edits: timingEdits(pool) },
    PROXY003: {
      advice: "Add `on-marked-down shutdown-sessions` to every server, or to `default-server`.",
      edits: optionEdits(pool, ({ options }) =>
        options.has("on-marked-down") ? [] : ["on-marked-down shutdown-sessions"],
      ),
    },
    PROXY004: {
      advice: pool.mode === "tcp" ? "Set `timeout tunnel 24h`." : "Raise that timeout to 24h.",
      edits: idleEdits(pool),
    },
    PROXY008: {
      advice: "Keep only `conn-failure`, or add `http-request disable-l7-retry if METH_POST`.",
    },
    PROXY005: {
      advice: "Use `option httpchk GET /v1/state`.",
      edits: methodEdits(pool),
    },
    PROXY006: { edits: replaceAt(file, path, "/v1/state") },
    PROXY007: {
      advice:
        "Let checks use TLS and lnd's REST port: `check check-ssl verify none port 8080`. In HTTP mode, or after `bind … ssl`, traffic needs `ssl` too, with lnd's tls.cert as its `ca-file`, and gRPC also needs `alpn h2 check-alpn http/1.1`.",
    },
  };
}

function insertAfter(file: HaproxyFile, { nextFrom: at, indent }: HaproxyLine, words: string) {
  const added = `${indent}${words}`;
  return replaceAt(
    file,
    { from: at, to: at },
    file.text[at - 1] === "\n" ? `${added}\n` : `\n${added}`,
  );
}

function methodEdits({ checkLines, file }: FixContext): readonly Edit[] {
  const { method, path } = readCheckRequest(checkLines);
  if (method !== undefined) return replaceAt(file, method, "GET");
  if (path !== undefined && checkLines.option?.words.length !== 2)
    return replaceAt(file, { from: path.from, to: path.from }, "GET ");
  const keyword = checkLines.option?.words[1];
  return replaceAt(file, keyword && { from: keyword.to, to: keyword.to }, " GET /v1/state");
}

function bodyEdits({ checkLines, file }: FixContext): readonly Edit[] {
  const { kind, option, connects, sends, expects } = checkLines;
  if (kind !== "httpchk" || option === undefined || expects.length > 1) return [];
  const [expect] = expects;
  // HAProxy runs the rules in order, and rejects a `send` after an `expect`.
  const last = [...connects, ...sends].reduce((a, b) => (b.from > a.from ? b : a), option);
  return expect === undefined
    ? insertAfter(file, last, expectServingRule)
    : replaceAt(file, expect, expectServingRule);
}

function timingEdits({ haproxyServers, section, file }: FixContext): readonly Edit[] {
  const limit = lastLine(section, "timeout", "check")?.words[2];
  const longDurations = [
    ...haproxyServers.flatMap(({ options }) => options.get("inter")?.word ?? []),
    ...(limit === undefined ? [] : [limit]),
  ].filter(({ text }) => (parseProxyDuration(text, "ms") ?? 0) > 2000);
  const highThresholds = haproxyServers
    .flatMap(({ options }) => options.get("fall")?.word ?? [])
    .filter(({ text }) => Number(text) > 3);
  // Other backends may depend on a value in `defaults`.
  const shorten = (words: typeof longDurations, value: string) =>
    [...new Set(words)]
      .filter(({ from }) => from > section.head.from)
      .flatMap((word) => replaceAt(file, word, value));
  return [...shorten(longDurations, "2s"), ...shorten(highThresholds, "3")];
}

/** Adds options to each server, or to `default-server` if all of them lack the same ones. */
function optionEdits(
  pool: FixContext,
  listMissing: (server: HaproxyServer) => readonly string[],
): readonly Edit[] {
  const { haproxyServers, section, file } = pool;
  const additions = haproxyServers.map((server) => ({
    line: server.line,
    words: listMissing(server).join(" "),
  }));
  const defaultServer = section.lines.find((line) => startsWith(line, "default-server"));
  const [common = "", ...others] = new Set(additions.map(({ words }) => words));
  const isShared = defaultServer !== undefined && others.length === 0;
  return (isShared ? [{ line: defaultServer, words: common }] : additions)
    .filter(({ words }) => words !== "")
    .flatMap(({ line: { to }, words }) => replaceAt(file, { from: to, to }, ` ${words}`));
}

function idleEdits({ section, mode, file }: FixContext): readonly Edit[] {
  const kind = mode === "http" ? "server" : "tunnel";
  const timeoutValue = section.lines.find((line) => startsWith(line, "timeout", kind))?.words[2];
  if (timeoutValue !== undefined) return replaceAt(file, timeoutValue, "24h");
  const indent = section.lines[0]?.indent.slice(section.head.indent.length) ?? "";
  return insertAfter(file, section.head, `${indent}timeout ${kind} 24h`);
}
