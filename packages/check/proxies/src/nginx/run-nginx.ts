import { lndPools, type Replacement, replaceRanges } from "@leaderlab/check-model";
import { guessProtocol } from "../common/guess-protocol.ts";
import type { Admission, ProxyEngine, RewriteTargets } from "../common/proxy-engine.ts";
import { parseHostAddress } from "../text/address.ts";
import { allDirectives, findDirective } from "../text/read-blocks.ts";
import { listListeners } from "./lab-listeners.ts";
import type { NginxPass } from "./nginx-pass.ts";
import { type NginxPool, nginxPools } from "./nginx-pools.ts";
import { findEnclosingBlock, type NginxDirective, nginxIncludes, readNginx } from "./read-nginx.ts";

/** The settings of the process and of its TLS towards clients, for which the lab has its own. */
const droppedDirectives =
  /^(user|pid|daemon|master_process|load_module|(error|access)_log|resolver|\w+_temp_path|worker_(?!connections)\w+|ssl|ssl_(?!preread)\w+|http[23]|(proxy|grpc)_(ssl_name|bind))$/;
/** The directives whose arguments are about requests, so that `/a` is not a file there. */
const requestDirectives =
  /^(location|if|rewrite|return|set|map|try_files|index|error_page|health_check|mirror|sub_filter|log_format|\w+_(header|pass|redirect|cookie_path|cache_key))$/;
/** The directives that only run with `--run-anything`, and then need their real files. */
const scriptDirectives = /lua|^perl|^js_/;
/** Matches a variable that envsubst fills in. */
const variable = /\$\{[A-Z][A-Z0-9_]*\}/;
const modulesFile = "installed-modules.conf";

/** Runs nginx in the foreground, without privileges. */
export const nginxEngine: ProxyEngine = {
  program: { name: "nginx" },
  fileName: "nginx.conf",
  modulesFile: {
    name: modulesFile,
    // That module reads this machine's files, so it is left out of bundles for browsers.
    createText: async (version) =>
      (await import("./nginx-modules.ts")).listModuleDirectives(version),
  },
  runsPrograms: /^[^#]*\b(\w+_by_lua(_\w+)?|perl(_\w+)?|js_import|js_include)\s/,
  async findObstacle({ text }, createCopy) {
    // A variable does no harm in a part that the copy replaces.
    const isTemplate = variable.test(text) && variable.test((await createCopy()) ?? text);
    return isTemplate ? "it is a template; check the output of envsubst" : undefined;
  },
  listArguments: (source) =>
    allDirectives(readNginx(source).directives)
      .filter(mayNameFiles)
      .flatMap(({ name, args }) => args.map((word) => ({ ...word, keyword: name.text }))),
  forLab(source, targets) {
    const file = readNginx(source);
    const all = allDirectives(file.directives);
    const pools = nginxPools(file).map((pool) => ({
      ...pool,
      traffic: detectProtocol(pool),
      addresses: listAddresses(pool),
    }));
    const passes = pools.flatMap((pool) => pool.passes);
    const lndPasses = lndPools(pools).flatMap((pool) => pool.passes);
    const unused = all.filter((directive) => isUnused(directive, passes, lndPasses));
    const servers = all.filter((item) => isServer(item) && !unused.includes(item));
    const isLoaded = (directive: NginxDirective) =>
      directive.name.text === "load_module" || includesModules(directive);
    const hasStream =
      isStreamSite(file.directives) ||
      servers.some((server) => findEnclosingBlock(server, "stream"));
    // A file with only locations is meant to be included in a server.
    const isSnippet = findDirective(file.directives, "location") !== undefined;
    const end = source.text.length;
    const snippetFront = {
      pools,
      restPrefix: lndPasses.map(findPathPrefix).find(Boolean),
      listen: (port: number) => [
        { from: 0, to: 0, text: `server { listen 127.0.0.1:${port} ssl http2;\n` },
        { from: end, to: end, text: "\n}" },
      ],
    };
    return {
      pools,
      fronts: isSnippet
        ? [snippetFront]
        : servers.flatMap((server) => {
            const isInServer = ({ directive }: NginxPass) =>
              findEnclosingBlock(directive, "server") === server;
            const own = lndPasses.filter(isInServer);
            const hasGrpc = own.some(({ kind }) => kind === "grpc");
            return listListeners(server, all, hasGrpc).map((listen) => ({
              pools: pools.filter((pool) => pool.passes.some(isInServer)),
              restPrefix: own.map(findPathPrefix).find(Boolean),
              listen,
            }));
          }),
      changes: [...unused.map(remove), ...all.flatMap((item) => rewriteDirective(item, passes))],
      admissions: all.flatMap(admitClients),
      hint: "no server passes to what looks like lnd",
      finish: (text) =>
        `${hasStream || all.some(isLoaded) ? `include ${modulesFile}; ` : ""}${completeConfig(text, file.directives, targets)}`,
    };
  },
  // Errors before the configuration has been read also go to stderr.
  validateArgs: (path, folder) => ["-t", "-p", folder, "-c", path, "-e", "stderr"],
  runArgs: (path, folder) => ["-p", folder, "-c", path, "-e", "stderr"],
};

function detectProtocol({ passes, servers, upstream }: NginxPool) {
  if (passes.some(({ kind }) => kind === "grpc")) return "grpc";
  // lnd serves no REST on this port, even if `proxy_pass` sends HTTP/1 there.
  if (servers.length > 0 && servers.every(({ port }) => port === 10_009)) return "grpc";
  if (!passes.some(({ directive }) => directive.parent?.name.text === "server")) return "rest";
  const listens = passes.flatMap(({ directive }) =>
    (findEnclosingBlock(directive, "server")?.block ?? [])
      .filter(({ name }) => name.text === "listen")
      .map(({ args }) => Number(/(\d+)$/.exec(args[0]?.text ?? "")?.[1])),
  );
  return guessProtocol({
    ports: [...servers.map(({ port }) => port), ...listens],
    names: [upstream?.args[0]?.text ?? ""],
    otherwise: "grpc",
  });
}

function listAddresses({ passes, upstream, serverLines, servers }: NginxPool) {
  if (upstream === undefined) {
    const replace = (target: string) =>
      passes.flatMap(({ directive: { args }, scheme, path }) =>
        args[0] === undefined ? [] : [{ ...args[0], text: `"${scheme}${target}${path}"` }],
      );
    // If a variable has several values, only the first is tested.
    return servers.slice(0, 1).map(({ host }) => ({ host, replace }));
  }
  return serverLines.flatMap(({ args: [word] }) => {
    if (word === undefined) return [];
    const { host } = parseHostAddress(word.text);
    return [{ host, replace: (text: string) => [{ ...word, text }] }];
  });
}

function findPathPrefix({ directive, path }: NginxPass): string | undefined {
  const location = findEnclosingBlock(directive, "location");
  const target = location?.args.at(-1)?.text;
  if (target === undefined || target === "/" || !target.startsWith("/")) return undefined;
  const isReplaced = path === "/" || location?.block?.some(({ name }) => name.text === "rewrite");
  return isReplaced ? target.replace(/\/$/, "") : undefined;
}

const remove = ({ from, to }: NginxDirective) => ({ from, to, text: "" });

const isServer = ({ name, block }: NginxDirective) => name.text === "server" && block !== undefined;

const includesModules = ({ name, args }: NginxDirective) =>
  name.text === "include" && nginxIncludes.installedModules?.test(args[0]?.text ?? "") === true;

/** Returns whether this is another site, or an upstream or a server line that nothing uses. */
function isUnused(
  directive: NginxDirective,
  passes: readonly NginxPass[],
  lndPasses: readonly NginxPass[],
): boolean {
  const { name, args, from, to } = directive;
  if (name.text === "upstream") return !passes.some(({ upstream }) => upstream === directive);
  if (isServer(directive) || /^(stream|mail)$/.test(name.text))
    return !lndPasses.some((pass) => pass.directive.from > from && pass.directive.to < to);
  return name.text === "server" && args.some(({ text }) => text === "down");
}

function mayNameFiles(directive: NginxDirective): boolean {
  const name = directive.name.text;
  if (name === "include") return !includesModules(directive);
  const isMapEntry = directive.parent?.name.text === "map";
  return !isMapEntry && !requestDirectives.test(name) && !scriptDirectives.test(name);
}

function rewriteDirective(
  directive: NginxDirective,
  passes: readonly NginxPass[],
): readonly Replacement[] {
  const { name, args, parent } = directive;
  if (parent?.name.text === "map") return [];
  if (droppedDirectives.test(name.text) || includesModules(directive)) return [remove(directive)];
  // Each server has a port of its own, so a name that envsubst would fill in is not needed.
  if (name.text === "server_name" && args.some(({ text }) => text.includes("${")))
    return [remove(directive)];
  // The lab's addresses need no resolver.
  if (name.text === "server")
    return args.flatMap((word) => (word.text === "resolve" ? { ...word, text: "" } : []));
  // A target that is not a known pool, such as PHP's, would be a real program on this machine.
  const isForeign =
    /_pass$/.test(name.text) && !passes.some((pass) => pass.directive === directive);
  return isForeign ? [{ ...remove(directive), text: "return 502;" }] : [];
}

function admitClients(directive: NginxDirective): readonly Admission[] {
  const { name, args, parent } = directive;
  const isAccessRule =
    /^(auth_(basic|request|jwt)|limit_(req|conn))$/.test(name.text) ||
    (name.text === "ssl_verify_client" && args[0]?.text !== "off") ||
    (name.text === "if" && args.some(({ text }) => /\$(ssl_client_|remote_addr)/.test(text))) ||
    // Without an `allow` beside it, `deny all` closes a path to everyone.
    (name.text === "deny" && findDirective(parent?.block, "allow") !== undefined);
  return isAccessRule ? [{ ...remove(directive), name: name.text }] : [];
}

/** Returns whether a file is included in `stream`, the only place where a server itself has `proxy_pass`. */
const isStreamSite = (directives: readonly NginxDirective[]) =>
  directives.some((item) => isServer(item) && findDirective(item.block, "proxy_pass"));

/** Adds the missing outer blocks, and the lab's own certificate and files. */
function completeConfig(
  text: string,
  directives: readonly NginxDirective[],
  { folder, certificate }: RewriteTargets,
): string {
  const has = (name: string) => directives.some((item) => item.name.text === name);
  const tempPaths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((name) => `${name}_temp_path ${folder}/${name};`)
    .join(" ");
  // Under root, nginx would start its workers as nobody, who cannot buffer a large body in the folder.
  // It would also look that user up, in a group that may not exist. Others than root ignore `user`.
  const head = `user root; daemon off; master_process off; pid ${folder}/nginx.pid; error_log stderr warn;${has("events") ? "" : " events {}"}`;
  const tls = `ssl_certificate ${certificate.cert}; ssl_certificate_key ${certificate.key}; proxy_ssl_name localhost;`;
  const http = `access_log off; ${tempPaths} ${tls} grpc_ssl_name localhost;`;
  // A stream that only passes TLS through needs no certificate, and some builds have no module for one.
  const usesTls = allDirectives(directives).some(({ name, args }) =>
    name.text === "listen" ? args.some((word) => word.text === "ssl") : name.text === "proxy_ssl",
  );
  const stream = usesTls ? tls : "";
  if (!has("http") && !has("stream")) {
    const block = isStreamSite(directives) ? `stream { ${stream}` : `http { ${http}`;
    return `${head}\n${block}\n${text}\n}\n`;
  }
  const additions = readNginx({ file: "copy", text }).directives.flatMap(({ name, blockFrom }) => {
    if (blockFrom === undefined || !/^(http|stream)$/.test(name.text)) return [];
    return { from: blockFrom, to: blockFrom, text: ` ${name.text === "http" ? http : stream}` };
  });
  return `${head}\n${replaceRanges(text, additions)}`;
}
