import { macaroonHeaders, type ProxiedPool, type ProxySetting } from "@leaderlab/check-model";
import { replaceAt } from "../text/config-text.ts";
import { findDirective } from "../text/read-blocks.ts";
import type { NginxPass } from "./nginx-pass.ts";
import { findInherited, listScopes, type NginxFile } from "./read-nginx.ts";

/** Reads what a pool's `proxy_pass` and `grpc_pass` directives do to an app's requests. */
export function readRequestSettings(
  passes: readonly NginxPass[],
  serverCount: number,
  file: NginxFile,
): Pick<ProxiedPool, "retry" | "macaroonRemoval"> {
  const httpPasses = passes.filter(({ kind }) => kind !== "stream");
  const removals = httpPasses.map((pass) => findMacaroonRemoval(pass, file));
  return {
    retry: httpPasses.map((pass) => findRetry(pass, serverCount, file)).find(Boolean),
    // A single location may strip the macaroon on purpose, as for a public /v1/state.
    macaroonRemoval: removals.every(Boolean) ? removals[0] : undefined,
  };
}

/** Returns whether the values of `…_next_upstream` resend a POST that lnd may have executed. */
export const repeatsWrites = (values: readonly string[]) =>
  values.includes("non_idempotent") &&
  !values.includes("off") &&
  values.some((value) => /^(?:error|timeout|invalid_header|http_500)$/.test(value));

const getPrefix = ({ kind }: NginxPass) => (kind === "grpc" ? "grpc" : "proxy");

function findRetry(
  pass: NginxPass,
  serverCount: number,
  file: NginxFile,
): ProxySetting | undefined {
  const name = `${getPrefix(pass)}_next_upstream`;
  const { args = [] } = findInherited(pass.directive, name) ?? {};
  const index = args.findIndex(({ text }) => text === "non_idempotent");
  const word = args[index];
  if (word === undefined || !repeatsWrites(args.map(({ text }) => text)) || deniesPost(pass))
    return undefined;
  const tries = findInherited(pass.directive, `${name}_tries`)?.args[0]?.text;
  // If a reused connection breaks, nginx grants another try, even on the same server.
  const keepalive = findDirective(pass.upstream?.block, "keepalive")?.args[0]?.text ?? "0";
  const hasAnotherTry = (serverCount > 1 && tries !== "1") || keepalive !== "0";
  const condition = "nginx reuses its connections to lnd, as 1.31 does by default";
  const removed =
    index === 0
      ? { from: word.from, to: args[1]?.from ?? word.to }
      : { from: args[index - 1]?.to ?? word.from, to: word.to };
  // A value in the `http` block or at the top of a site file may be meant for other sites too.
  const isShared = !listScopes(pass.directive).some(
    ({ name: scope, block }) => scope.text !== "http" && findDirective(block, name),
  );
  const advice = isShared
    ? `Set \`${name} error timeout;\` in lnd's server block.`
    : "Remove `non_idempotent`.";
  return {
    name: `non_idempotent in ${name}`,
    position: file.at(word.from, word.to),
    ...(!hasAnotherTry && { condition }),
    fix: { advice, edits: isShared ? [] : replaceAt(file, removed, "") },
  };
}

function deniesPost({ directive }: NginxPass): boolean {
  const limit = findDirective(directive.parent?.block, "limit_except");
  if (limit === undefined || limit.args.some(({ text }) => /^post$/i.test(text))) return false;
  const deniesAll = findDirective(limit.block, "deny")?.args[0]?.text === "all";
  return deniesAll && findDirective(limit.block, "allow") === undefined;
}

function findMacaroonRemoval(pass: NginxPass, file: NginxFile): ProxySetting | undefined {
  const name = `${getPrefix(pass)}_set_header`;
  const header = macaroonHeaders[pass.kind === "grpc" ? "grpc" : "rest"];
  // nginx inherits these directives only as a group, from the innermost block that has any.
  const first = findInherited(pass.directive, name);
  const own = first?.siblings?.find(
    (item) => item.name.text === name && item.args[0]?.text.toLowerCase() === header,
  );
  const passing =
    pass.kind === "http" ? findInherited(pass.directive, "proxy_pass_request_headers") : undefined;
  const removal = own ?? passing;
  const isRemoved = own ? own.args[1]?.text === "" : passing?.args[0]?.text === "off";
  if (removal === undefined || !isRemoved) return undefined;
  return { name: removal.name.text, position: file.at(removal.from, removal.to) };
}
