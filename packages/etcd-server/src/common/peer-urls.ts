import { EtcdError } from "@leaderlab/etcd-core";

/** Scheme, authority and what comes after a path, which must be empty. */
const httpForm = /^(https?):\/\/([^/?#]*)([?#].*)?$/is;
/** Optionally a user, a host that may be in brackets, and a port that may be empty. */
const authorityForm = /^(?:[^@\s]*@)?(?:\[[0-9a-f:.%]+\]|[^\s:[\]<>"\\^`{|}]*):\d*$/i;
const unixForm = /^unixs?:/i;

/**
 * The sorted URLs on which other members reach a member. Throws `badMemberUrls` for an empty list, and for one that
 * does not have the form `http://host:port`. Mirrors: NewURLs in etcd client/pkg/types/urls.go.
 */
export function parsePeerUrls(urls: readonly string[]): readonly string[] {
  if (urls.length === 0) throw new EtcdError("badMemberUrls");
  return urls.map((url) => readUrl(url.trim())).sort();
}

function readUrl(url: string): string {
  if (unixForm.test(url)) return withLowerScheme(url);
  const [, , authority] = httpForm.exec(url) ?? [];
  if (authority === undefined || !authorityForm.test(authority)) {
    throw new EtcdError("badMemberUrls");
  }
  return withLowerScheme(url);
}

function withLowerScheme(url: string): string {
  return url.replace(/^\w+/, (scheme) => scheme.toLowerCase());
}
