import type { LncliTerminal } from "../core/lncli-terminal.ts";
import { formatReply, printJson } from "../core/print-reply.ts";

/**
 * Prints channels as lncli has since 0.19, where `scid` is the short channel ID and `chan_id` the
 * BOLT 2 channel ID.
 */
export function printChannels(terminal: LncliTerminal, typeName: string, reply: object): void {
  const text = formatReply(typeName, reply);
  const renamed = text
    .replaceAll(
      /"chan_id": +"(\d+)"/g,
      (_, id) => `"scid": "${id}", "scid_str": "${formatShortChannelId(BigInt(id))}"`,
    )
    .replaceAll(
      /"channel_point": +"([0-9a-f]{64}):(\d+)"/g,
      (point, txid, index) => `${point}, "chan_id": "${deriveChannelId(txid, Number(index))}"`,
    );
  if (renamed === text) terminal.out(`${text}\n`);
  else printJson(terminal, JSON.parse(renamed));
}

/** Formats a short channel ID as `BLOCKxTXxOUTPUT`. */
function formatShortChannelId(id: bigint): string {
  return [id >> 40n, (id >> 16n) & 0xffffffn, id & 0xffffn].join("x");
}

function deriveChannelId(txid: string, outputIndex: number): string {
  const id = Buffer.from(txid, "hex").reverse();
  id.writeUInt16BE(id.readUInt16BE(30) ^ (outputIndex & 0xffff), 30);
  return id.toString("hex");
}
