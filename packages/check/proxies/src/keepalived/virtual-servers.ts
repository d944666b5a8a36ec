import {
  type BodyMatch,
  type PoolCheck,
  type ProxiedPool,
  type SourceText,
  tryParse,
} from "@leaderlab/check-model";
import { type ConfigText, configText, withComment } from "../text/config-text.ts";
import { allDirectives, type Directive, findDirective, readBlocks } from "../text/read-blocks.ts";

/** Returns a pool for each `virtual_server` block, which the kernel load-balances with IPVS. */
export function virtualServers(source: SourceText): readonly ProxiedPool[] {
  // keepalived also accepts `!` as a comment marker.
  const file = configText({ ...source, text: source.text.replace(/^([ \t]*)!/gm, "$1#") });
  // A syntax error yields no pools, so that the file's scripts are still checked.
  return (
    tryParse(() =>
      readBlocks(file, { end: "\n", quotes: `"'` })
        .filter(({ name }) => name.text === "virtual_server")
        .map((server) => readPool(server, file)),
    ) ?? []
  );
}

function readPool({ words, block = [], from, to }: Directive, file: ConfigText): ProxiedPool {
  const subject = words.map(({ text }) => text).join(" ");
  const position = file.at(from, words.at(-1)?.to ?? to);
  const realServers = block.filter(({ name }) => name.text === "real_server");
  const servers = realServers.map(({ args: [host, port], from: start, words: all }) => ({
    name: host?.text ?? "",
    host: host?.text ?? "",
    port: Number(port?.text ?? 0),
    position: file.at(start, all.at(-1)?.to ?? start),
  }));
  const advice =
    "Use SSL_GET on /v1/state with `regex SERVER_ACTIVE`, or forward to `leaderlab proxy`.";
  return {
    subject,
    position,
    servers,
    check: readCheck(realServers[0], file) ?? { kind: "none", position },
    // This depends on the sysctl net.ipv4.vs.expire_nodest_conn, which is not in the file.
    cutsSessions: true,
    idleLimits: [],
    ownText: withComment(file, from, to),
    fileText: file.text,
    fixes: { PROXY001: { advice }, PROXY007: { advice } },
  };
}

const isChecker = ({ name }: Directive) => /^[A-Z]+_(CHECK|GET)$/.test(name.text);

function readCheck(server: Directive | undefined, file: ConfigText): PoolCheck | undefined {
  const checker = server?.block?.find(isChecker);
  if (checker === undefined) return undefined;
  const { name, block } = checker;
  const position = file.at(checker.from, name.to);
  const port = Number(findDirective(block, "connect_port")?.args[0]?.text ?? 0);
  const location = { position, ...(port > 0 && { port }) };
  if (name.text === "TCP_CHECK") return { kind: "tcp", ...location };
  if (!name.text.endsWith("_GET")) {
    return { kind: "unknown", position, reason: `asks a program (${name.text})` };
  }
  const settings = allDirectives(block ?? []);
  const getText = (key: string) => findDirective(settings, key)?.args[0]?.text;
  const pattern = getText("regex");
  const bodies: readonly BodyMatch[] =
    pattern === undefined ? [] : [{ pattern, isRegex: true, isNegated: false }];
  return {
    kind: "http",
    ...location,
    requestPosition: position,
    method: "GET",
    path: getText("path") ?? "/",
    transport: name.text === "SSL_GET" ? "tls" : "plain",
    bodies,
    hasMacaroon: false,
  };
}
