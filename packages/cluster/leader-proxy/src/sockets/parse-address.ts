import { quoteInput } from "@leaderlab/text";

/** The address of a TCP port. */
export interface SocketAddress {
  readonly host: string;
  readonly port: number;
}

/** Parses `HOST:PORT` or `[IPv6]:PORT`. Returns undefined if it is invalid. */
export function parseAddress(text: string): SocketAddress | undefined {
  const [, host, digits] =
    /^(\[[0-9a-fA-F:.]+\]|[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?):(\d{1,5})$/.exec(text) ?? [];
  const port = Number(digits);
  if (host === undefined || port > 65_535) return undefined;
  return { host: host.replace(/^\[|\]$/g, ""), port };
}

/** Like `parseAddress`, but throws a TypeError if the address is invalid. */
export function requireAddress(text: string): SocketAddress {
  const address = parseAddress(text);
  if (address === undefined)
    throw new TypeError(`${quoteInput(text)} is not a valid HOST:PORT address`);
  return address;
}
