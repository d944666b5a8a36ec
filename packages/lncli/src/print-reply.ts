import { writeProtoJson } from "@leaderlab/rpc/proto-json";
import type { LncliTerminal } from "./lncli-terminal.ts";

/** Every field in the order of its declaration, unset ones too, bytes as digits, as lncli prints a message. */
const style = { emitUnset: true, separator: ",", indent: "    ", hexBytes: true } as const;

/** A reply as lncli's JSON. */
export function formatReply(typeName: string, reply: object): string {
  return writeProtoJson(reply, typeName, style);
}

/** Prints a reply as lncli prints it; `typeName` is the message's full name. */
export function printReply(terminal: LncliTerminal, typeName: string, reply: object): void {
  terminal.out(`${formatReply(typeName, reply)}\n`);
}

/** Prints what lncli shows in a form of its own. */
export function printJson(terminal: LncliTerminal, shown: object): void {
  terminal.out(`${JSON.stringify(shown, undefined, 4)}\n`);
}
