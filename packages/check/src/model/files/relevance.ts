import { hasLine } from "./has-line.ts";
import type { SourceText } from "./source-text.ts";

/** Matches every text in which a rule could find something. It is cheap, and errs on the side of matching. */
const anyTrace =
  /lnd|lncli|lightning|lnrpc|leaderlab|leader.?proxy|SERVER_ACTIVE|\/v1\/state|10009|^\s*(?:cluster|bitcoin)\.[\w-]+\s*=/im;

/** Matches the ways in which a script can query lnd. */
const queryTrace =
  /lncli|\.macaroon\b|tls\.cert\b|\/v1\/|\b1\d0[01]\d\b|\b(?:8080|9735|lndinit|pgrep|pidof|is-active|grpc\w*)\b|\bn(?:c|cat|etcat) |\/dev\/tcp|wait-for/;

/** Returns whether a file found in a folder is worth parsing. */
export function mayConcernLnd({ file, text, renderedFrom }: SourceText): boolean {
  if (renderedFrom !== undefined) return true;
  if (file.endsWith(".sql")) return false;
  // The services of a compose file may get everything from another file.
  if (/^services:/m.test(text) && /\bextends:/.test(text)) return true;
  if (!anyTrace.test(text) && !/lnd[^/]*$/i.test(file)) return false;
  const isScript = /\.(?:ba|da|a)?sh$/.test(file) || text.startsWith("#!");
  if (isScript) return queryTrace.test(text);
  // Files without an extension, such as CHANGELOG and Makefile, are skipped unless their name or
  // their text shows a format that we read.
  const hasUnknownName = /(?:^|\/)(?!(?:docker|container|caddy)file)[^./]+$/i.test(file);
  const nginxBlock = /^\s*(?:server|upstream)\b.*\{/m;
  return !hasUnknownName || nginxBlock.test(text);
}

/** Returns whether a text runs or probes lnd, as opposed to only mentioning it or connecting to it. */
export function deploysLnd(text: string): boolean {
  return hasLine(
    text,
    /^[^#]*(?:\blncli\b|\/v1\/state\b|\b(?:image|repository|newName)"?:\s*\S*\blnd["']?(?:[:@\s]|$)|enable-leader-election)/,
  );
}

/** Returns whether a text turns on leader election, outside of a comment. */
export function mentionsElection(text: string): boolean {
  return (
    text.includes("enable-leader-election") &&
    hasLine(text, /^\s*(?![#;\s]).*enable-leader-election(?!\s*[=:]\s*"?(?:false|0))/)
  );
}
