import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import { printReply } from "../print-reply.ts";
import type { RunVerb, VerbCall } from "../verb.ts";

/**
 * A command that calls one method of lnd and prints the response. Its request is empty, unless `requestOf` builds it
 * from the command line; that may throw an LncliError, or return undefined when there is nothing to call.
 */
export function callAndPrint<T extends MethodTypes & { kind: "unary"; response: object }>(
  methodOf: (services: typeof lnd) => MethodDefinition<T>,
  requestOf: (call: VerbCall) => T["requestInput"] | undefined = () => ({}),
  print = printReply,
): RunVerb {
  return async (call) => {
    const method = methodOf(lnd);
    const request = requestOf(call);
    if (request === undefined) return;
    const reply = await call.connection.unary<T>(method, request, call.terminal.cancelOnSignal());
    print(call.terminal, method.responseType, reply);
  };
}
