import { blocksStart } from "./blocks-start.ts";
import { getinfo } from "./getinfo.ts";
import { grpcHealth } from "./grpc-health.ts";
import { keyCase } from "./key-case.ts";
import { livenessRestartsStandby } from "./liveness-restarts-standby.ts";
import { missingProgram } from "./missing-program.ts";
import { missingTimeout } from "./missing-timeout.ts";
import { neverPasses } from "./never-passes.ts";
import { oneSpace } from "./one-space.ts";
import { passesUnsynced } from "./passes-unsynced.ts";
import { passesWhileLocked } from "./passes-while-locked.ts";
import { passesWhileWaiting } from "./passes-while-waiting.ts";
import { passesWithoutLnd } from "./passes-without-lnd.ts";
import { pipefail } from "./pipefail.ts";
import type { ProbeRule } from "./probe-rule.ts";
import { restartsLockedNode } from "./restarts-locked-node.ts";
import { shortStartup } from "./short-startup.ts";
import { sleepsTooLong } from "./sleeps-too-long.ts";
import { statusOnly } from "./status-only.ts";
import { stopsAtRpcActive } from "./stops-at-rpc-active.ts";
import { tooEarly } from "./too-early.ts";
import { unanchoredLocked } from "./unanchored-locked.ts";
import { unescapedVariable } from "./unescaped-variable.ts";
import { unreachableAddress } from "./unreachable-address.ts";

/** All probe rules, ordered by id. */
export const probeRules = [
  keyCase,
  statusOnly,
  pipefail,
  missingProgram,
  unanchoredLocked,
  livenessRestartsStandby,
  shortStartup,
  oneSpace,
  sleepsTooLong,
  getinfo,
  grpcHealth,
  tooEarly,
  passesWhileWaiting,
  stopsAtRpcActive,
  blocksStart,
  missingTimeout,
  unreachableAddress,
  passesUnsynced,
  neverPasses,
  passesWithoutLnd,
  passesWhileLocked,
  restartsLockedNode,
  unescapedVariable,
] as const satisfies readonly ProbeRule[];
