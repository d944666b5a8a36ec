import { describeBuild } from "@leaderlab/lnd-node/lnd-build";
import { latestRelease } from "@leaderlab/lnd-node/release";
import * as lnd from "@leaderlab/proto/lnd";
import type { CommandHandler } from "../core/command.ts";
import { lncliTexts } from "../core/lncli-texts.ts";
import { printReply } from "../core/print-reply.ts";
import { wrapStatus } from "../core/rpc-status.ts";

const replyType = "lnclipb.VersionResponse";

/**
 * `lncli version` prints the versions of lncli and the node. If the node does not respond, it
 * prints lncli's version and then fails.
 */
export const runVersion: CommandHandler = async ({ connection, terminal }) => {
  const { GetVersion } = lnd.versioner.methods;
  const versions: lnd.VersionResponseInput = { lncli: describeBuild(latestRelease) };
  try {
    const node = await connection.unary(GetVersion, {}, terminal.cancelOnSignal());
    printReply(terminal, replyType, { ...versions, lnd: node });
  } catch (error) {
    printReply(terminal, replyType, versions);
    throw wrapStatus(lncliTexts.noVersion, error);
  }
};
