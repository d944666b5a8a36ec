import { writeProtoJson } from "@leaderlab/rpc/proto-json";
import type { LncliTerminal } from "./lncli-terminal.ts";

/** lncli's JSON format: all fields including unset ones, with bytes as hex. */
const style = { emitUnset: true, separator: ",", indent: "    ", hexBytes: true } as const;

/** Formats a response as lncli's JSON. */
export function formatReply(typeName: string, reply: object): string {
  return writeProtoJson(reply, typeName, style);
}

/** Prints a response as lncli does. `typeName` is the message's full name. */
export function printReply(terminal: LncliTerminal, typeName: string, reply: object): void {
  terminal.out(`${formatReply(typeName, reply)}\n`);
}

/** Prints a plain object, for commands whose output is not a protobuf message. */
export function printJson(terminal: LncliTerminal, value: object): void {
  terminal.out(`${JSON.stringify(value, undefined, 4)}\n`);
}
