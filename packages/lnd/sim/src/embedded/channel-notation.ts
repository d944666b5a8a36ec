import type { ChannelOrder } from "./channel-network.ts";

/** Matches a peer's name, which is also that of its folder. */
export const peerNamePattern = /^[a-z][a-z0-9_-]{0,30}$/;
/** Describes `peerNamePattern` in an error message. */
export const peerNameAdvice = "up to 31 characters from a-z, 0-9, _ and -, starting with a letter";
/** lnd keeps a channel's base fee and fee rate in 32 bits each. */
export const maxChannelFee = 2 ** 32 - 1;

/**
 * Parses `FROM:TO=SATOSHIS` or `FROM:TO=SATOSHIS,PUSHED`, the notation for a channel on the command
 * line and in the library. Returns undefined for any other text.
 */
export function parseChannelOrder(text: string): ChannelOrder | undefined {
  const [, from, to, capacity, pushed = "0"] =
    /^([^:=]+):([^:=]+)=(\d{1,15})(?:,(\d{1,15}))?$/.exec(text) ?? [];
  if (from === undefined || to === undefined) return undefined;
  return { from, to, capacity: Number(capacity), pushed: Number(pushed) };
}
