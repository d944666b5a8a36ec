import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { CommandHandler } from "../core/command.ts";
import { lncliTexts } from "../core/lncli-texts.ts";
import { printReply } from "../core/print-reply.ts";

/**
 * `lncli state`, which needs neither a wallet nor a macaroon. It prints the first message of
 * SubscribeState and disconnects. It does not intercept signals.
 */
export const runState: CommandHandler = async ({ connection, terminal }) => {
  const { SubscribeState } = lnd.state.methods;
  for await (const reply of connection.serverStream(SubscribeState, {})) {
    printReply(terminal, SubscribeState.responseType, reply);
    return;
  }
  throw new RpcError("UNAVAILABLE", lncliTexts.connectionLost);
};
