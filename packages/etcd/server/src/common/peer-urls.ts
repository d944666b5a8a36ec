import { EtcdError } from "@leaderlab/etcd-core";

/** Captures the scheme, the authority, and any query or fragment. A path is not allowed. */
const httpPattern = /^(https?):\/\/([^/?#]*)([?#].*)?$/is;
/**
 * Matches `[user@]host:port`, where the host may be a bracketed IPv6 address and the port may be
 * empty.
 */
const authorityPattern = /^(?:[^@\s]*@)?(?:\[[0-9a-f:.%]+\]|[^\s:[\]<>"\\^`{|}]*):\d*$/i;
const unixPattern = /^unixs?:/i;

/**
 * Validates and sorts a member's peer URLs. Throws `badMemberUrls` if the list is empty or a URL is
 * not of the form `http://host:port`. Mirrors: NewURLs in etcd client/pkg/types/urls.go.
 */
export function parsePeerUrls(urls: readonly string[]): readonly string[] {
  if (urls.length === 0) throw new EtcdError("badMemberUrls");
  return urls.map((url) => normalizeUrl(url.trim())).sort();
}

function normalizeUrl(url: string): string {
  if (unixPattern.test(url)) return withLowerScheme(url);
  const [, , authority] = httpPattern.exec(url) ?? [];
  if (authority === undefined || !authorityPattern.test(authority)) {
    throw new EtcdError("badMemberUrls");
  }
  return withLowerScheme(url);
}

function withLowerScheme(url: string): string {
  return url.replace(/^\w+/, (scheme) => scheme.toLowerCase());
}
