import { lightning } from "@leaderlab/proto/lnd";
import { parseHex, readUint32 } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printReply } from "../core/print-reply.ts";

const { SendCustomMessage, SubscribeCustomMessages } = lightning.methods;

/** `lncli sendcustom`, which prints an empty response before an error. */
export const runSendCustom: CommandHandler = async ({ flags, connection, terminal }) => {
  const request = {
    peer: parseHex(flags.string("peer")),
    type: readUint32(flags, "type"),
    data: parseHex(flags.string("data")),
  };
  let reply = { status: "" };
  try {
    reply = await connection.unary(SendCustomMessage, request, terminal.cancelOnSignal());
  } finally {
    printReply(terminal, SendCustomMessage.responseType, reply);
  }
};

/** `lncli subscribecustom` */
export const runSubscribeCustom: CommandHandler = async ({ connection, terminal }) => {
  const messages = connection.serverStream(SubscribeCustomMessages, {}, terminal.cancelOnSignal());
  for await (const { peer, type, data } of messages) {
    terminal.out(
      `Received from peer ${peer.toString("hex")}: type=${type}, data=${data.toString("hex")}\n`,
    );
  }
  throw new LncliError(lncliTexts.endOfInput);
};
