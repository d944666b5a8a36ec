import * as lnd from "@leaderlab/proto/lnd";
import { GoJsonError, ProtoJsonError, readProtoJson } from "@leaderlab/rpc";
import { parseHex } from "../core/argument.ts";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printReply } from "../core/print-reply.ts";

const { SendToRouteV2, BuildRoute } = lnd.router.methods;
const { QueryRoutes } = lnd.lightning.methods;
const maxInputMiB = 4;

/** `lncli sendtoroute`, which exits with 0 even if the attempt fails. */
export const runSendToRoute: CommandHandler = async (call) => {
  const { flags, args, terminal } = call;
  if (args.length + flags.count === 0) return call.showHelp();
  const remaining = [...args];
  const hash = flags.isSet("payment_hash") ? flags.string("payment_hash") : remaining.shift();
  if (hash === undefined) throw new LncliError(lncliTexts.paymentHashMissing);
  const payment_hash = parseHex(hash);
  if (payment_hash.length !== 32)
    throw new LncliError(lncliTexts.paymentHashLength(payment_hash.length));
  const route = parseRoute(await readJson(call, remaining[0]));
  const request = { payment_hash, route, skip_temp_err: flags.boolean("skip_temp_err") };
  const attempt = await call.connection.unary(SendToRouteV2, request, terminal.cancelOnSignal());
  printReply(terminal, SendToRouteV2.responseType, attempt);
};

async function readJson({ flags, terminal }: CommandContext, argument = ""): Promise<string> {
  if (flags.isSet("routes")) return flags.string("routes");
  if (argument !== "-") return argument;
  let json = "";
  while (json.length <= maxInputMiB * 2 ** 20) {
    const line = await terminal.input.readLine();
    json += line.toString();
    if (json === "") throw new LncliError(lncliTexts.emptyRouteInput);
    if (line.length === 0) return json;
  }
  throw new LncliError(lncliTexts.inputTooLong(maxInputMiB));
}

/** Parses the output of `queryroutes`, or else that of `buildroute`. */
function parseRoute(json: string): lnd.RouteInput | undefined {
  const queried = parseReply<lnd.QueryRoutesResponseInput>(json, QueryRoutes.responseType);
  if (queried instanceof Error) {
    const built = parseReply<lnd.routerrpc.BuildRouteResponseInput>(json, BuildRoute.responseType);
    if (built instanceof Error) throw new LncliError(lncliTexts.undecodableRoute(built.message));
    return built.route ?? undefined;
  }
  const routes = queried.routes ?? [];
  if (routes.length === 0) throw new LncliError(lncliTexts.noRoutes);
  if (routes.length > 1) throw new LncliError(lncliTexts.severalRoutes(routes.length));
  return routes[0];
}

function parseReply<T>(json: string, typeName: string): T | Error {
  if (json.trim() === "") return new Error(lncliTexts.unexpectedEnd);
  try {
    const reply = readProtoJson(json, typeName, {
      ignoreUnknown: false,
      errorSpace: " ",
      hexBytes: true,
    });
    // That reader stops after the first value, but lncli rejects whatever follows it.
    JSON.parse(json);
    return reply as T;
  } catch (error) {
    if (
      error instanceof GoJsonError ||
      error instanceof ProtoJsonError ||
      error instanceof SyntaxError
    )
      return error;
    throw error;
  }
}
