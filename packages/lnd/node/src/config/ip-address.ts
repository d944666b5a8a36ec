/** An IP address as a 128-bit number; an IPv4 address is ::ffff:a.b.c.d, as in Go. */
export type IpAddress = bigint;

const v4MappedPrefix = 0xffffn << 32n;

/** Parses an IP address, or returns undefined if it is invalid. Mirrors: Go net.ParseIP. */
export function parseIp(text: string): IpAddress | undefined {
  const v4 = parseV4(text);
  return v4 === undefined ? parseV6(text) : v4MappedPrefix | v4;
}

function parseV4(text: string): bigint | undefined {
  const parts = text.split(".");
  const isValid = parts.length === 4 && parts.every(isByte);
  return isValid ? parts.reduce((value, part) => (value << 8n) | BigInt(part), 0n) : undefined;
}

/** Leading zeros are rejected, because some programs read them as octal. */
const isByte = (part: string) => /^(0|[1-9][0-9]{0,2})$/.test(part) && Number(part) <= 255;

function parseV6(text: string): bigint | undefined {
  // The last 32 bits may be written as an IPv4 address.
  const tail = /(?<=:)[0-9.]*\.[0-9.]*$/.exec(text)?.[0];
  const v4 = tail === undefined ? 0n : parseV4(tail);
  if (v4 === undefined) return undefined;
  const hex = tail === undefined ? text : text.slice(0, -tail.length) + v4AsHex(v4);
  const halves = hex.split("::").map((half) => (half === "" ? [] : half.split(":")));
  const [before = [], after = []] = halves;
  const gap = 8 - before.length - after.length;
  const hasRightLength = halves.length === 1 ? gap === 0 : halves.length === 2 && gap > 0;
  const parts = [...before, ...Array.from({ length: Math.max(gap, 0) }, () => "0"), ...after];
  return hasRightLength && parts.every((part) => /^[0-9a-f]{1,4}$/i.test(part))
    ? parts.reduce((value, part) => (value << 16n) | BigInt(`0x${part}`), 0n)
    : undefined;
}

const v4AsHex = (value: bigint) =>
  `${(value >> 16n).toString(16)}:${(value & 0xffffn).toString(16)}`;

/** Returns whether an address is IPv4, however it was written. */
export function isV4(address: IpAddress): boolean {
  return address >> 32n === 0xffffn;
}

/** A CIDR range. */
export interface IpRange {
  readonly first: IpAddress;
  /** The prefix length out of 128 bits, for IPv4 as well. */
  readonly bits: number;
}

/**
 * Parses a range such as `10.0.0.0/8`, or returns undefined if it is invalid. Mirrors: Go
 * net.ParseCIDR.
 */
export function parseIpRange(text: string): IpRange | undefined {
  const [, address = "", length = ""] = /^(.*)\/([0-9]{1,3})$/s.exec(text) ?? [];
  const first = parseIp(address);
  const isV4Notation = parseV4(address) !== undefined;
  const bits = Number(length) + (isV4Notation ? 96 : 0);
  return first === undefined || bits > 128 ? undefined : { first, bits };
}

/** Returns whether a range contains an address. */
export function isInRange(address: IpAddress, range: IpRange): boolean {
  const hostBits = BigInt(128 - range.bits);
  return address >> hostBits === range.first >> hostBits;
}

function mustParseRange(text: string): IpRange {
  const range = parseIpRange(text);
  if (range === undefined) throw new Error(`${text} is not a CIDR range`);
  return range;
}

const loopback = ["127.0.0.0/8", "::1/128"].map(mustParseRange);
/**
 * The private and link-local ranges, including link-local multicast. Mirrors: lnd lncfg.IsPrivate.
 */
const privateRanges = [
  "10.0.0.0/8",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "169.254.0.0/16",
  "224.0.0.0/24",
  "fe80::/10",
  "ff02::/16",
  "fc00::/7",
].map(mustParseRange);

/** Returns whether an address is a loopback address. */
export function isLoopback(address: IpAddress): boolean {
  return loopback.some((range) => isInRange(address, range));
}

/** Returns whether an address is private or link-local. */
export function isPrivate(address: IpAddress): boolean {
  return privateRanges.some((range) => isInRange(address, range));
}
