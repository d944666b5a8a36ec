import type { LncliTerminal } from "../lncli-terminal.ts";
import { formatReply, printJson } from "../print-reply.ts";

/** Prints a list of channels as lncli has since 0.19: `scid` is the short id, and `chan_id` that of BOLT 2. */
export function printChannels(terminal: LncliTerminal, typeName: string, reply: object): void {
  const text = formatReply(typeName, reply);
  const renamed = text
    .replaceAll(
      /"chan_id": +"(\d+)"/g,
      (_, id) => `"scid": "${id}", "scid_str": "${positionOf(BigInt(id))}"`,
    )
    .replaceAll(
      /"channel_point": +"([0-9a-f]{64}):(\d+)"/g,
      (point, txid, index) => `${point}, "chan_id": "${channelIdOf(txid, Number(index))}"`,
    );
  if (renamed === text) terminal.out(`${text}\n`);
  else printJson(terminal, JSON.parse(renamed));
}

/** Block, transaction and output. */
function positionOf(id: bigint): string {
  return [id >> 40n, (id >> 16n) & 0xffffffn, id & 0xffffn].join("x");
}

function channelIdOf(txid: string, outputIndex: number): string {
  const id = Buffer.from(txid, "hex").reverse();
  id.writeUInt16BE(id.readUInt16BE(30) ^ (outputIndex & 0xffff), 30);
  return id.toString("hex");
}
