import { GoValueError, goQuote } from "./go-quote.ts";
import { goTexts } from "./go-texts.ts";

/** The parts of a URL that are needed to listen or dial. */
export interface GoUrl {
  /** The lower-case scheme, or an empty string. */
  readonly scheme: string;
  /** `host`, `host:port`, `[::1]:port` or an empty string. */
  readonly host: string;
  readonly path: string;
  /** The URL as Go prints it. */
  readonly text: string;
}

/**
 * Parses a URL. Throws GoValueError. Mirrors: Go url.Parse.
 *
 * Deviates: percent-escapes in the host and path are not decoded, and the path and user are not
 * re-escaped.
 */
export function parseGoUrl(text: string): GoUrl {
  try {
    const [url = ""] = text.split("#", 1);
    return parseWithoutFragment(url, text.slice(url.length));
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new GoValueError(goTexts.parseUrl(goQuote(text), error.message));
  }
}

function parseWithoutFragment(url: string, fragment: string): GoUrl {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: this pattern detects control characters.
  if (/[\x00-\x1f\x7f]/.test(url)) throw new GoValueError(goTexts.controlCharacterInUrl);
  if (url.startsWith(":")) throw new GoValueError(goTexts.missingScheme);
  const [, rawScheme, afterScheme = url] = /^([A-Za-z][A-Za-z0-9+.-]*):(.*)$/s.exec(url) ?? [];
  const scheme = rawScheme?.toLowerCase() ?? "";
  const [rest = ""] = afterScheme.split("?", 1);
  const tail = `${afterScheme.slice(rest.length)}${fragment === "#" ? "" : fragment}`;
  if (!rest.startsWith("/")) {
    if (scheme !== "") return { scheme, host: "", path: "", text: `${scheme}:${rest}${tail}` };
    if (/^[^/]*:/.test(rest)) throw new GoValueError(goTexts.colonInFirstSegment);
  }
  const hasAuthority = rest.startsWith("//") && (scheme !== "" || !rest.startsWith("///"));
  const [, authority = "", path = ""] = hasAuthority
    ? (/^\/\/([^/]*)(.*)$/s.exec(rest) ?? [])
    : ["", "", rest];
  const { user, host } = splitAuthority(authority, scheme);
  validateEscapes(path);
  const start = scheme === "" ? "" : `${scheme}:`;
  const slashes = hasAuthority && user + host + path !== "" ? "//" : "";
  return { scheme, host, path, text: `${start}${slashes}${user}${host}${path}${tail}` };
}

function splitAuthority(
  authority: string,
  scheme: string,
): { readonly user: string; readonly host: string } {
  const at = authority.lastIndexOf("@");
  const host = authority.slice(at + 1);
  validateHost(host, scheme);
  const user = authority.slice(0, at + 1);
  if (!/^[A-Za-z0-9\-._:~!$&'()*+,;=%@]*$/.test(user))
    throw new GoValueError(goTexts.invalidUserInfo);
  validateEscapes(user);
  return { user, host };
}

function validateHost(host: string, scheme: string): void {
  const bracket = host.lastIndexOf("]");
  if (host.startsWith("[") && bracket < 0) throw new GoValueError(goTexts.missingHostBracket);
  // A Postgres URL may list several hosts, each with a port.
  const colon = /^postgres(ql)?$/.test(scheme) ? host.lastIndexOf(":") : host.indexOf(":");
  const portSuffix = host.startsWith("[")
    ? host.slice(bracket + 1)
    : colon < 0
      ? ""
      : host.slice(colon);
  if (!/^(:[0-9]*)?$/.test(portSuffix))
    throw new GoValueError(goTexts.invalidUrlPort(goQuote(portSuffix)));
  validateEscapes(host, /^%(?:25|[89a-fA-F])/);
  const invalidCharacter = /[^A-Za-z0-9\-._~!$&'()*+,;=:[\]<>"%\u0080-\uffff]/.exec(host)?.[0];
  if (invalidCharacter !== undefined)
    throw new GoValueError(goTexts.invalidHostCharacter(goQuote(invalidCharacter)));
}

/** Throws for a malformed percent-escape, or one that does not match `allowedPattern`. */
function validateEscapes(text: string, allowedPattern = /^%/): void {
  for (const { 0: escapeSequence } of text.matchAll(/%.{0,2}/gs)) {
    if (/^%[0-9a-fA-F]{2}$/.test(escapeSequence) && allowedPattern.test(escapeSequence)) continue;
    throw new GoValueError(goTexts.invalidUrlEscape(goQuote(escapeSequence)));
  }
}
