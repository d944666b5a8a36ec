import { isIP } from "node:net";
import { GoValueError, parseGoUrl, splitGoHostPort } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";

/** A URL on which etcd listens or that it advertises. */
export interface EtcdUrl {
  readonly scheme: "http" | "https" | "unix" | "unixs";
  /** `host:port`. For a Unix socket, the part of its path before the first slash. */
  readonly host: string;
  readonly path: string;
  /** The URL as Go prints it. */
  readonly text: string;
}

/** Parses one URL. Throws GoValueError with etcd's text. Mirrors: etcd client/pkg/types NewURLs. */
export function parseEtcdUrl(input: string): EtcdUrl {
  const trimmed = input.trim();
  const { scheme, host, path, text } = parseGoUrl(trimmed);
  if (scheme === "unix" || scheme === "unixs") return { scheme, host, path, text };
  if (scheme !== "http" && scheme !== "https") {
    throw new GoValueError(configTexts.urlScheme(trimmed));
  }
  if (!isHostPort(host)) throw new GoValueError(configTexts.urlAddress(trimmed));
  if (path !== "") throw new GoValueError(configTexts.urlPath(trimmed));
  return { scheme, host, path, text };
}

/** Parses a comma-separated list of URLs and sorts it as etcd does. Throws GoValueError. */
export function parseEtcdUrls(text: string): readonly EtcdUrl[] {
  const urls = text.split(",").map(parseEtcdUrl);
  return urls.sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0));
}

function isHostPort(host: string): boolean {
  try {
    splitGoHostPort(host);
    return true;
  } catch {
    return false;
  }
}

/** Whether a URL uses TLS. */
export const isSecureUrl = ({ scheme }: EtcdUrl): boolean =>
  scheme === "https" || scheme === "unixs";

/** Whether a URL is a unix socket. */
export const isUnixUrl = ({ scheme }: EtcdUrl): boolean => scheme === "unix" || scheme === "unixs";

/** Returns the address to bind: `host:port` or a socket path. Mirrors: etcd embed resolveURL. */
export const toBindAddress = (url: EtcdUrl): string =>
  isUnixUrl(url) ? url.host + url.path : url.host;

/**
 * Throws GoValueError unless each URL's host is an IP address or `localhost`. Mirrors: etcd embed
 * checkBindURLs.
 */
export function checkBindUrls(urls: readonly EtcdUrl[]): void {
  for (const url of urls) {
    if (isUnixUrl(url)) continue;
    const { host } = splitGoHostPort(url.host);
    if (host === "localhost" || isIP(host) !== 0) continue;
    throw new GoValueError(configTexts.notAnIp(url.text));
  }
}

/** Throws GoValueError if a URL has no host. Mirrors: etcd embed checkHostURLs. */
export function checkHostUrls(urls: readonly EtcdUrl[]): void {
  for (const url of urls) {
    const { host } = splitGoHostPort(url.host);
    if (host === "") throw new GoValueError(configTexts.emptyHost(url.text));
  }
}
