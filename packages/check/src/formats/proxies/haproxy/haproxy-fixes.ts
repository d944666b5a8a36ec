import { isGrpcPort, type ProxiedPool } from "../../../model/deployment/proxied-pool.ts";
import type { Edit } from "../../../model/finding.ts";
import { putAt } from "../text/config-text.ts";
import { spanMs } from "../time-span.ts";
import { type CheckLines, requestOf } from "./haproxy-check.ts";
import type { HaproxyPool } from "./haproxy-pool.ts";
import { type HaproxyFile, type HaproxyLine, lastLine, startsWith } from "./read-haproxy.ts";

interface FixedPool extends Omit<HaproxyPool, "fixes"> {
  readonly checkLines: CheckLines;
  readonly file: HaproxyFile;
}

/** The body of a serving leader, in HAProxy's quotes. */
const expectServing = `http-check expect string '"state":"SERVER_ACTIVE"'`;

/** The fixes for a backend, by rule. */
export function fixesOf(pool: FixedPool): ProxiedPool["fixes"] {
  const { file, checkLines } = pool;
  const { method, path } = requestOf(checkLines);
  const option = checkLines.option?.words[1];
  return {
    PROXY001: { edits: bodyEdits(pool) },
    PROXY002: { edits: spanEdits(pool) },
    PROXY003: {
      advice: "Add `on-marked-down shutdown-sessions` to every server, or to `default-server`.",
      edits: optionEdits(pool),
    },
    PROXY004: {
      advice:
        "Set `timeout tunnel 24h` for gRPC in TCP mode, and `timeout server` to an hour or more for REST streams.",
      edits: idleEdits(pool),
    },
    PROXY005: {
      advice: "Ask by `option httpchk GET /v1/state`.",
      edits:
        method !== undefined
          ? putAt(file, method, "GET")
          : path !== undefined
            ? putAt(file, { from: path.from, to: path.from }, "GET ")
            : putAt(file, option && { from: option.to, to: option.to }, " GET /v1/state"),
    },
    PROXY006: { edits: putAt(file, path, "/v1/state") },
    PROXY007: {
      advice:
        "Let checks use TLS and lnd's REST port: `check check-ssl verify none port 8080`. In HTTP mode traffic needs `ssl verify none`, too.",
      edits: optionEdits(pool),
    },
  };
}

/** Adds a line after another one, with a line end first if the text has none. */
function lineUnder(file: HaproxyFile, { nextFrom: at, indent }: HaproxyLine, words: string) {
  const added = `${indent}${words}`;
  return putAt(
    file,
    { from: at, to: at },
    file.text[at - 1] === "\n" ? `${added}\n` : `\n${added}`,
  );
}

function bodyEdits({ checkLines, file }: FixedPool): readonly Edit[] {
  const { kind, option, expects } = checkLines;
  if (kind !== "httpchk" || option === undefined || expects.length > 1) return [];
  const [expect] = expects;
  return expect === undefined
    ? lineUnder(file, option, expectServing)
    : putAt(file, expect, expectServing);
}

function spanEdits({ haproxyServers, section, file }: FixedPool): readonly Edit[] {
  const limit = lastLine(section, "timeout", "check")?.words[2];
  const late = [
    ...haproxyServers.flatMap(({ options }) => options.get("inter")?.word ?? []),
    ...(limit === undefined ? [] : [limit]),
  ].filter(({ text }) => (spanMs(text, "ms") ?? 0) > 2000);
  const many = haproxyServers
    .flatMap(({ options }) => options.get("fall")?.word ?? [])
    .filter(({ text }) => Number(text) > 3);
  return [
    ...[...new Set(late)].flatMap((word) => putAt(file, word, "2s")),
    ...[...new Set(many)].flatMap((word) => putAt(file, word, "3")),
  ];
}

/** Adds what servers lack, all at once: two edits at one place would exclude each other. */
function optionEdits(pool: FixedPool): readonly Edit[] {
  const { haproxyServers, section, file, check, transport, cutsSessions, servers } = pool;
  const has = (name: string) => haproxyServers.some(({ options }) => options.has(name));
  const asksGrpc = check.kind === "http" && isGrpcPort(check.port ?? servers[0]?.port);
  const isUntrusting = [transport, check.kind === "http" && check.transport].includes("public-tls");
  const isPlainCheck = check.kind === "http" && check.transport === "plain";
  const words = [
    ...(transport === "plain" ? ["ssl"] : []),
    ...(isPlainCheck ? ["check-ssl"] : []),
    ...((isPlainCheck || isUntrusting || transport === "plain") && !has("verify")
      ? ["verify none"]
      : []),
    ...(asksGrpc && !has("port") ? ["port 8080"] : []),
    ...(cutsSessions || has("on-marked-down") ? [] : ["on-marked-down shutdown-sessions"]),
  ].join(" ");
  const own = section.lines.find((line) => startsWith(line, "default-server"));
  const lines = own === undefined ? haproxyServers.map(({ line }) => line) : [own];
  return words === "" ? [] : lines.flatMap(({ to }) => putAt(file, { from: to, to }, ` ${words}`));
}

function idleEdits({ section, mode, file }: FixedPool): readonly Edit[] {
  const kind = mode === "http" ? "server" : "tunnel";
  const set = section.lines.find((line) => startsWith(line, "timeout", kind))?.words[2];
  if (set !== undefined) return putAt(file, set, "24h");
  const indent = section.lines[0]?.indent.slice(section.head.indent.length) ?? "";
  return lineUnder(file, section.head, `${indent}timeout ${kind} 24h`);
}
