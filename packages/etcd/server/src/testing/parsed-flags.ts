import assert from "node:assert/strict";
import { createVirtualClock } from "@leaderlab/clock";
import { parseEtcdFlags } from "../command/config/parse-etcd-flags.ts";
import { createServerLog } from "../command/log/server-log.ts";
import type { Log } from "../common/log.ts";

/** Returns a logger that records its entries. */
export function recordingLog() {
  const lines: { readonly [field: string]: unknown; readonly msg: string }[] = [];
  const log: Log = (level, msg, fields) => void lines.push({ level, msg, ...fields });
  return { log, lines, messages: () => lines.map(({ msg }) => msg) };
}

/**
 * Parses a command line without starting a server, and returns the configuration and logged
 * messages.
 */
export async function parsedFlags(...argv: readonly string[]) {
  const { log, messages } = recordingLog();
  const serverLog = createServerLog({ out() {}, err() {} }, createVirtualClock());
  const command = await parseEtcdFlags(argv, {
    variables: {},
    serverLog: { ...serverLog, log },
  }).finally(serverLog.close);
  assert.ok(command.kind === "serve");
  return { ...command, messages: messages() };
}
