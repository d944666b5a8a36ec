import { hasLine, type SourceText } from "@leaderlab/check-model";
import { hasProxyFileName } from "@leaderlab/check-proxies";

/** Matches anything that hints at lnd. It is deliberately broad, since other files are skipped. */
const lndHint =
  /lnd|lncli|lightning|lnrpc|leaderlab|leader.?proxy|SERVER_ACTIVE|\/v1\/state|10009|^\s*(?:cluster|bitcoin)\.[\w-]+\s*=/im;

/** Matches the programs, files, paths and ports that a script may use to query lnd. */
const lndQueryHint =
  /lncli|\.macaroon\b|tls\.cert\b|\/v1\/|\b1\d0[01]\d\b|\b(?:8080|9735|lndinit|pgrep|pidof|is-active|grpc\w*)\b|\bn(?:c|cat|etcat) |\/dev\/tcp|wait-for/;

/** Returns whether a file found in a folder is worth parsing. */
export function mayConcernLnd({ file, text, renderedFrom }: SourceText): boolean {
  if (renderedFrom !== undefined) return true;
  if (file.endsWith(".sql")) return false;
  // With `extends`, a Compose service may get its image and command from another file.
  if (/^services:/m.test(text) && /\bextends:/.test(text)) return true;
  if (!lndHint.test(text) && !/lnd[^/]*$/i.test(file)) return false;
  const isScript = /\.(?:ba|da|a)?sh$/.test(file) || text.startsWith("#!");
  if (isScript) return lndQueryHint.test(text);
  // Files without an extension, such as CHANGELOG and Makefile, are skipped unless their name or
  // their text shows a format that we read.
  const lacksExtension =
    /(?:^|\/)(?!(?:docker|container)file)[^./]+$/i.test(file) && !hasProxyFileName(file);
  const nginxBlock = /^\s*(?:server|upstream)\b.*\{/m;
  return !lacksExtension || nginxBlock.test(text);
}

/** Returns whether a text runs or probes lnd, as opposed to only mentioning it or connecting to it. */
export function deploysLnd(text: string): boolean {
  // Matches lncli, the state endpoint, an lnd image or the election flag, before any `#`.
  const lndUse =
    /^[^#]*(?:\blncli\b|\/v1\/state\b|\b(?:image|repository|newName)"?:\s*\S*\blnd["']?(?:[:@\s]|$)|enable-leader-election)/;
  return hasLine(text, lndUse);
}

/** Returns whether a text turns on leader election, outside of a comment. */
export function mentionsElection(text: string): boolean {
  return (
    text.includes("enable-leader-election") &&
    hasLine(text, /^\s*(?![#;\s]).*enable-leader-election(?!\s*[=:]\s*"?(?:false|0))/)
  );
}
