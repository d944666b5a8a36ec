import { macaroonHeaders, type ProxiedPool, type ProxySetting } from "@leaderlab/check-model";
import { guessProtocol } from "../common/guess-protocol.ts";
import { evaluateForPost } from "./haproxy-conditions.ts";
import type { HaproxyServer } from "./haproxy-server.ts";
import {
  type HaproxyFile,
  type HaproxyLine,
  type HaproxySection,
  lastLine,
  linesWithDefaults,
  startsWith,
} from "./read-haproxy.ts";

/** A backend in HTTP mode, and the frontends that use it. */
interface HttpBackend {
  readonly section: HaproxySection;
  readonly servers: readonly HaproxyServer[];
  readonly frontends: readonly HaproxySection[];
}

/** Reads what a backend in HTTP mode does to an app's requests. */
export function readRequestSettings(
  backend: HttpBackend,
  file: HaproxyFile,
): Pick<ProxiedPool, "retry" | "grpcInHttpMode" | "macaroonRemoval"> {
  const isGrpc = carriesGrpc(backend);
  const mode = lastLine(backend.section, "mode");
  const advice =
    "Use `mode tcp` in this backend and its frontend, as `leaderlab generate haproxy` writes them.";
  return {
    retry: findRetry(backend, file),
    grpcInHttpMode:
      isGrpc && mode !== undefined && receivesPost(backend)
        ? { name: "mode http", position: file.at(mode.from, mode.to), fix: { advice } }
        : undefined,
    macaroonRemoval: findMacaroonRemoval(backend, isGrpc, file),
  };
}

function carriesGrpc({ section, servers }: HttpBackend): boolean {
  const ports = servers.map(({ port }) => port);
  const speaksHttp2 = servers.some(({ options }) =>
    ["alpn", "proto"].some((name) => options.get(name)?.value.includes("h2")),
  );
  const protocol = guessProtocol({ ports, names: [section.name ?? ""], otherwise: "rest" });
  const hasTls = servers.some(({ options }) => options.has("ssl"));
  return (hasTls && ports.includes(10_009)) || (speaksHttp2 && protocol === "grpc");
}

/** Returns a section's `http-request` rules whose action matches. */
const listRules = (section: HaproxySection, action: RegExp) =>
  linesWithDefaults(section).filter(
    (line) => startsWith(line, "http-request") && action.test(line.words[1]?.text ?? ""),
  );

const isConditional = ({ words }: HaproxyLine) =>
  words.some(({ text }) => text === "if" || text === "unless");

/** Returns false if the rules keep every POST from the backend. */
function receivesPost({ section, frontends }: HttpBackend): boolean {
  const deniesPost = (scope: HaproxySection) =>
    listRules(scope, /^(?:deny|reject|tarpit)$/).some(
      (line) => isConditional(line) && evaluateForPost(line, scope) === true,
    );
  const routesPost = (frontend: HaproxySection) =>
    frontend === section ||
    frontend.lines.some(
      (line) =>
        /^(?:default|use)_backend$/.test(line.words[0]?.text ?? "") &&
        line.words[1]?.text === section.name &&
        evaluateForPost(line, frontend) !== false,
    );
  const isReached =
    frontends.length === 0 || frontends.some((item) => routesPost(item) && !deniesPost(item));
  return isReached && !deniesPost(section);
}

/** The conditions of `retry-on` that HAProxy can meet after lnd has executed the request. */
const lateConditions = /^(all-retryable-errors|empty-response|junk-response|response-timeout|500)$/;

function findRetry(backend: HttpBackend, file: HaproxyFile): ProxySetting | undefined {
  const { section, frontends } = backend;
  const line = lastLine(section, "retry-on");
  const late = line?.words.find(({ text }) => lateConditions.test(text));
  const hasNoRetries = lastLine(section, "retries")?.words[1]?.text === "0";
  const exemptions = [section, ...frontends].flatMap((scope) =>
    listRules(scope, /^disable-l7-retry$/).map((rule) => evaluateForPost(rule, scope)),
  );
  if (line === undefined || late === undefined || hasNoRetries) return undefined;
  if (exemptions.includes(true) || !receivesPost(backend)) return undefined;
  return {
    name: `retry-on ${late.text}`,
    position: file.at(line.from, line.to),
    ...(exemptions.includes(undefined) && { condition: "disable-l7-retry misses a write" }),
  };
}

function findMacaroonRemoval(
  { section, frontends }: HttpBackend,
  isGrpc: boolean,
  file: HaproxyFile,
): ProxySetting | undefined {
  const header = macaroonHeaders[isGrpc ? "grpc" : "rest"];
  const namesHeader = ({ words: [, , name, , match] }: HaproxyLine) => {
    const text = name?.text.toLowerCase() ?? "";
    return match?.text === "beg" ? header.startsWith(text) : text === header;
  };
  const findRemoval = (scope: HaproxySection) =>
    listRules(scope, /^del-header$/).find((line) => namesHeader(line) && !isConditional(line));
  const addsOwn = [section, ...frontends].some((scope) =>
    listRules(scope, /^(?:set|add)-header$/).some(namesHeader),
  );
  const inFrontends = frontends.map(findRemoval);
  const line = findRemoval(section) ?? (inFrontends.every(Boolean) ? inFrontends[0] : undefined);
  if (line === undefined || addsOwn) return undefined;
  return { name: "del-header", position: file.at(line.from, line.to) };
}
