/** The two ends of a link: `lnd-1:etcd` is the link from lnd-1 to etcd. */
export interface LinkName {
  /** The client side: a node's name, `client`, `proxy`, or the wildcard `*`. */
  readonly from: string;
  /** The server side: `etcd` or a node's name. */
  readonly to: string;
}

const pattern = /^(\*|[A-Za-z0-9][A-Za-z0-9._-]*):([A-Za-z0-9][A-Za-z0-9._-]*)$/;

/**
 * Parses `FROM:TO`, or returns undefined if it is malformed. It does not check that the link
 * exists.
 */
export function parseLinkName(text: string): LinkName | undefined {
  const [, from, to] = pattern.exec(text) ?? [];
  return from === undefined || to === undefined ? undefined : { from, to };
}

/** Formats a link name as `FROM:TO`. */
export function formatLinkName({ from, to }: LinkName): string {
  return `${from}:${to}`;
}

/** Returns true if `link` matches `selector`, whose `from` may be the wildcard `*`. */
export function isLinkMeant(link: LinkName, selector: LinkName): boolean {
  return link.to === selector.to && (selector.from === "*" || selector.from === link.from);
}

/** Returns whether a fault's selector, such as `*:etcd`, matches `link`. A malformed one does not. */
export function selectsLink(text: string, link: LinkName): boolean {
  const selector = parseLinkName(text);
  return selector !== undefined && isLinkMeant(link, selector);
}

/** Whether a fault's `link`, such as `*:etcd`, selects the link from `node` to etcd. */
export function selectsEtcdLink(link: string, node: string): boolean {
  return selectsLink(link, { from: node, to: "etcd" });
}

/**
 * Returns true for a link between two etcd members. Such a link has no direction, since both sides
 * dial.
 */
export function isPeerLink({ from, to }: LinkName): boolean {
  return (from === "*" || isMember(from)) && isMember(to);
}

const isMember = (name: string): boolean => /^etcd-\d+$/.test(name);
