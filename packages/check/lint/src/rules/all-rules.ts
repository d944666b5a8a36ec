import { blockedUnlock } from "./probe/blocked-unlock.ts";
import { blocksStart } from "./probe/blocks-start.ts";
import { getinfo } from "./probe/getinfo.ts";
import { grpcHealth } from "./probe/grpc-health.ts";
import { keyCase } from "./probe/key-case.ts";
import { leakingTimeout } from "./probe/leaking-timeout.ts";
import { livenessRestartsStandby } from "./probe/liveness-restarts-standby.ts";
import { missingProgram } from "./probe/missing-program.ts";
import { missingReadinessProbe } from "./probe/missing-readiness-probe.ts";
import { missingTimeout } from "./probe/missing-timeout.ts";
import { neverPasses } from "./probe/never-passes.ts";
import { neverRestarts } from "./probe/never-restarts.ts";
import { oneSpace } from "./probe/one-space.ts";
import { passesUnsynced } from "./probe/passes-unsynced.ts";
import { passesWhileLocked } from "./probe/passes-while-locked.ts";
import { passesWhileWaiting } from "./probe/passes-while-waiting.ts";
import { passesWithoutLnd } from "./probe/passes-without-lnd.ts";
import { pipefail } from "./probe/pipefail.ts";
import { restartsLockedNode } from "./probe/restarts-locked-node.ts";
import { shortStartup } from "./probe/short-startup.ts";
import { sleepsTooLong } from "./probe/sleeps-too-long.ts";
import { statusOnly } from "./probe/status-only.ts";
import { stopsAtRpcActive } from "./probe/stops-at-rpc-active.ts";
import { tooEarly } from "./probe/too-early.ts";
import { unanchoredLocked } from "./probe/unanchored-locked.ts";
import { unprobedNode } from "./probe/unprobed-node.ts";
import { unreachableAddress } from "./probe/unreachable-address.ts";
import { blockedTraffic } from "./proxy/blocked-traffic.ts";
import { idleTimeout } from "./proxy/idle-timeout.ts";
import { missingMacaroon } from "./proxy/missing-macaroon.ts";
import { noLeaderDetection } from "./proxy/no-leader-detection.ts";
import { openSessions } from "./proxy/open-sessions.ts";
import { repeatedWrite } from "./proxy/repeated-write.ts";
import { slowDetection } from "./proxy/slow-detection.ts";
import { unknownPath } from "./proxy/unknown-path.ts";
import { unrunProxy } from "./proxy/unrun-proxy.ts";
import { unsupportedMethod } from "./proxy/unsupported-method.ts";
import { wrongTransport } from "./proxy/wrong-transport.ts";
import { blockedDrain } from "./rollout/blocked-drain.ts";
import { neverAllReady } from "./rollout/never-all-ready.ts";
import { outdatedLeader } from "./rollout/outdated-leader.ts";
import { podsNeverCreated } from "./rollout/pods-never-created.ts";
import { publishedStandbys } from "./rollout/published-standbys.ts";
import { stuckUpdate } from "./rollout/stuck-update.ts";
import { unnamedStandbys } from "./rollout/unnamed-standbys.ts";
import { updateOutage } from "./rollout/update-outage.ts";
import { changingCertificate } from "./route/changing-certificate.ts";
import { dataInEtcd } from "./route/data-in-etcd.ts";
import { fundsAtRisk } from "./route/funds-at-risk.ts";
import { lockedLeader } from "./route/locked-leader.ts";
import { mixedReleases } from "./route/mixed-releases.ts";
import { noSafeguard } from "./route/no-safeguard.ts";
import { notListening } from "./route/not-listening.ts";
import { outdatedFence } from "./route/outdated-fence.ts";
import { separateDatabases } from "./route/separate-databases.ts";
import { separateElections } from "./route/separate-elections.ts";
import { sharedLogin } from "./route/shared-login.ts";
import { unfencedHandover } from "./route/unfenced-handover.ts";
import { unguardedFence } from "./route/unguarded-fence.ts";
import { unreachedNodes } from "./route/unreached-nodes.ts";
import { unverifiedConnection } from "./route/unverified-connection.ts";
import type { CheckRule } from "./rule.ts";
import { bypassedWatchdog } from "./start/bypassed-watchdog.ts";
import { ignoredHandover } from "./start/ignored-handover.ts";
import { killedBySystemd } from "./start/killed-by-systemd.ts";
import { missingHealthcheck } from "./start/missing-healthcheck.ts";
import { notExecutable } from "./start/not-executable.ts";
import { notRestarted } from "./start/not-restarted.ts";
import { refusedOption } from "./start/refused-option.ts";
import { startDeadlock } from "./start/start-deadlock.ts";
import { swallowedSigterm } from "./start/swallowed-sigterm.ts";
import { unescapedVariable } from "./start/unescaped-variable.ts";
import { waitsForStandby } from "./start/waits-for-standby.ts";
import { lateLeaderCheck } from "./time/late-leader-check.ts";
import { partitionOverlap } from "./time/partition-overlap.ts";
import { sharedId } from "./time/shared-id.ts";
import { shortOutage } from "./time/short-outage.ts";

/** All rules, in the order in which their findings about one subject are reported. */
export const allRules: readonly CheckRule[] = [
  // A request has to reach lnd before its response matters.
  wrongTransport,
  unsupportedMethod,
  unknownPath,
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
  missingReadinessProbe,
  blocksStart,
  missingTimeout,
  unreachableAddress,
  passesUnsynced,
  passesWithoutLnd,
  passesWhileLocked,
  restartsLockedNode,
  blockedUnlock,
  neverRestarts,
  noLeaderDetection,
  slowDetection,
  openSessions,
  idleTimeout,
  repeatedWrite,
  missingMacaroon,
  blockedTraffic,
  unrunProxy,
  lateLeaderCheck,
  shortOutage,
  partitionOverlap,
  sharedId,
  podsNeverCreated,
  stuckUpdate,
  outdatedLeader,
  updateOutage,
  neverAllReady,
  blockedDrain,
  publishedStandbys,
  unnamedStandbys,
  unescapedVariable,
  missingHealthcheck,
  waitsForStandby,
  killedBySystemd,
  notRestarted,
  swallowedSigterm,
  ignoredHandover,
  bypassedWatchdog,
  refusedOption,
  startDeadlock,
  notExecutable,
  unprobedNode,
  leakingTimeout,
  unreachedNodes,
  notListening,
  separateElections,
  separateDatabases,
  lockedLeader,
  changingCertificate,
  sharedLogin,
  unfencedHandover,
  unguardedFence,
  mixedReleases,
  noSafeguard,
  dataInEtcd,
  outdatedFence,
  fundsAtRisk,
  unverifiedConnection,
  // This one is last, because it reports only what no other rule explains.
  neverPasses,
];
