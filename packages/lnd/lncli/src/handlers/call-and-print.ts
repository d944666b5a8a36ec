import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { printJson, printReply } from "../core/print-reply.ts";

/**
 * Creates a handler that calls one method and prints the response. `buildRequest` defaults to an
 * empty request. It may throw an LncliError, or return undefined to skip the call.
 */
export function callAndPrint<T extends MethodTypes & { kind: "unary"; response: object }>(
  selectMethod: (services: typeof lnd) => MethodDefinition<T>,
  buildRequest: (call: CommandContext) => T["requestInput"] | undefined = () => ({}),
  print = printReply,
): CommandHandler {
  return async (call) => {
    const method = selectMethod(lnd);
    const request = buildRequest(call);
    if (request === undefined) return;
    const reply = await call.connection.unary<T>(method, request, call.terminal.cancelOnSignal());
    print(call.terminal, method.responseType, reply);
  };
}

/**
 * Like `callAndPrint`, for a command with its own output format. `format` returns a line of text, or
 * an object to print as JSON.
 */
export function callAndFormat<T extends MethodTypes & { kind: "unary"; response: object }>(
  method: MethodDefinition<T>,
  buildRequest: (call: CommandContext) => T["requestInput"] | undefined,
  format: (reply: T["response"], call: CommandContext) => object | string,
): CommandHandler {
  return (call) => {
    const print: typeof printReply = (terminal, _typeName, reply) => {
      const output = format(reply, call);
      if (typeof output === "string") terminal.out(`${output}\n`);
      else printJson(terminal, output);
    };
    return callAndPrint<T>(() => method, buildRequest, print)(call);
  };
}
