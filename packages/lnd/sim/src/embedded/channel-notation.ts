import type { ChannelOrder } from "./channel-network.ts";

/**
 * Parses `FROM:TO=SATOSHIS` or `FROM:TO=SATOSHIS,PUSHED`, the notation for a channel on the command
 * line and in the library. Returns undefined for any other text.
 */
export function parseChannelOrder(text: string): Required<ChannelOrder> | undefined {
  const [, from, to, capacity, pushed = "0"] =
    /^([^:=]+):([^:=]+)=(\d{1,8})(?:,(\d{1,8}))?$/.exec(text) ?? [];
  if (from === undefined || to === undefined) return undefined;
  return { from, to, capacity: Number(capacity), pushed: Number(pushed) };
}
