/** Turns what a shop shows its customers into the URL that a wallet requests (LUD-01, 16 and 17). */
import { bech32 } from "@scure/base";
import { invalidArgument } from "../arguments.ts";
import { PaymentError } from "../errors.ts";

/** A decoded LNURL or Lightning address. */
export interface Lnurl {
  readonly url: URL;
  /** The same URL with HTTPS, if the text names no scheme and plain HTTP is only a guess. */
  readonly httpsUrl?: URL;
  readonly isAddress: boolean;
}

/** Loopback, private networks, and names that no public DNS resolves, such as a container's. */
const localHost =
  /^(?:(?:127|10)(?:\.\d+){3}|(?:192\.168|172\.(?:1[6-9]|2\d|3[01]))(?:\.\d+){2}|0\.0\.0\.0|\[::1?\]|[\w-]+|.+\.(?:localhost|local|internal|test))$/;

/** Whether a URL leads to a development machine, which needs no TLS. */
export const isLocal = ({ hostname }: URL) => localHost.test(hostname);

/** Whether a wallet may use plain HTTP for this URL. */
export const allowsHttp = (url: URL) => isLocal(url) || url.hostname.endsWith(".onion");

/**
 * Returns undefined if `text` is meant as something else, such as an invoice. Throws a
 * `PaymentError` if it is a malformed LNURL or address. It makes no request.
 */
export function parseLnurl(text: unknown): Lnurl | undefined {
  if (typeof text !== "string") return undefined;
  const bare = text.trim().replace(/^lightning:(\/\/)?/i, "");
  // A long LNURL may have been wrapped. An address with a space is other text, and may hold a secret.
  const compact = bare.replace(/\s+/g, "");
  const encoded = /(?:^|[?&]lightning=)(lnurl1[^&#]*)/i.exec(compact)?.[1];
  if (encoded !== undefined) return { url: toUrl(decode(encoded)), isAddress: false };
  if (/^https?:\/\//i.test(compact)) return { url: toUrl(compact), isAddress: false };
  const location = /^lnurl[pw]:\/\/(.*)/i.exec(compact)?.[1];
  if (location !== undefined) return { ...addScheme(location), isAddress: false };
  const [, name, host] = /^([^@:/]*)@([^@/?#\\]*)$/.exec(bare.toLowerCase()) ?? [];
  if (name === undefined) return undefined;
  if (!/^[a-z\d_.+-]+$/.test(name) || /^\.\.?$/.test(name) || !host || /\s/.test(host))
    throw malformed("a Lightning address is NAME@HOST, and NAME has only a-z, 0-9 and -_.+");
  return { ...addScheme(`${host}/.well-known/lnurlp/${name}`), isAddress: true };
}

/** Like `parseLnurl`, but also throws if `text` is something else. */
export function requireLnurl(text: unknown): Lnurl {
  const lnurl = parseLnurl(text);
  if (lnurl !== undefined) return lnurl;
  throw invalidArgument("lnurl", text, "an LNURL, such as lnurl1dp68…");
}

const malformed = (message: string) => new PaymentError("invalid_invoice", message);

function decode(encoded: string): string {
  const words = bech32.decodeUnsafe(encoded, false)?.words;
  const bytes = words && bech32.fromWordsUnsafe(words);
  if (bytes) return Buffer.from(bytes).toString();
  throw malformed("this LNURL is not valid bech32; pass all of it, in either upper or lower case");
}

function toUrl(text: string): URL {
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return new URL(text);
  throw malformed("this LNURL or Lightning address has no valid HTTP URL; check its host and port");
}

function addScheme(location: string): Pick<Lnurl, "url" | "httpsUrl"> {
  const [url, httpsUrl] = [toUrl(`http://${location}`), toUrl(`https://${location}`)];
  return allowsHttp(url) ? { url, httpsUrl } : { url: httpsUrl };
}
