import assert from "node:assert/strict";
import { createVirtualClock } from "@leaderlab/clock";
import { parseEtcdFlags } from "../command/config/parse-etcd-flags.ts";
import { createServerLog } from "../command/log/server-log.ts";
import type { Log } from "../common/log.ts";

/** A log that keeps its lines. */
export function keptLog() {
  const lines: { readonly [field: string]: unknown; readonly msg: string }[] = [];
  const log: Log = (level, msg, fields) => void lines.push({ level, msg, ...fields });
  return { log, lines, messages: () => lines.map(({ msg }) => msg) };
}

/** The configuration for a command line, with what was logged on the way; nothing is started. */
export async function parsedFlags(...argv: readonly string[]) {
  const { log, messages } = keptLog();
  const serverLog = createServerLog({ out() {}, err() {} }, createVirtualClock());
  const command = await parseEtcdFlags(argv, {
    variables: {},
    serverLog: { ...serverLog, log },
  }).finally(serverLog.close);
  assert.ok(command.kind === "serve");
  return { ...command, messages: messages() };
}
