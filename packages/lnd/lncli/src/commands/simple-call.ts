import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Command, CommandHandler } from "../core/command.ts";

/** Defines a command that calls a method with an empty request and prints the response. */
export function simpleCall<T extends MethodTypes & { kind: "unary"; response: object }>(
  selectMethod: (services: typeof lnd) => MethodDefinition<T>,
): Pick<Command, "needsMacaroon" | "load"> {
  const load = async (): Promise<CommandHandler> =>
    (await import("../handlers/call-and-print.ts")).callAndPrint(selectMethod);
  return { needsMacaroon: true, load };
}
