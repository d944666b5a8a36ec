export { simulateMisconfiguration } from "./common/cached-simulations.ts";
export { establishFacts, type Facts, simulateJointDeployment } from "./establish-facts.ts";
export { type ElectionFacts, type NodeFacts, readNodeFacts } from "./nodes/node-facts.ts";
export { findRepeatedIds, findReplicatedId } from "./nodes/shared-ids.ts";
export { listLndAddresses } from "./pools/lnd-addresses.ts";
export { listPatterns } from "./pools/pool-facts.ts";
export { listUnevaluated, listUnknownCheckNotices } from "./pools/unknown-checks.ts";
export {
  type AdvisedCommands,
  adviseCommands,
  findQueriedNode,
} from "./probes/advised-commands.ts";
export { buildTruthTable } from "./probes/build-truth-table.ts";
export {
  type CalledCommand,
  isLndQuery,
  listCalledCommands,
  rangeInWord,
} from "./probes/called-command.ts";
export {
  findPrerequisite,
  leaksTimers,
  limitCall,
  limitQuery,
  matchTimeout,
  runsInNodeContainer,
} from "./probes/command-timeout.ts";
export { buildCorrectCheck, findExtraField } from "./probes/correct-check.ts";
export { describeDependentChanges } from "./probes/dependent-changes.ts";
export { listEarlyStates, mayPassEarly, startingStates } from "./probes/early-states.ts";
export { findHang, type Hang } from "./probes/find-hang.ts";
export { findListeningPorts, withListeningPorts } from "./probes/find-listening-ports.ts";
export type { IgnoredStatus } from "./probes/ignored-status.ts";
export { needsUserValue } from "./probes/lncli-flags.ts";
export { getStandbyMode, type ProbeFacts, toProbeFacts } from "./probes/probe-facts.ts";
export { evaluatedStates, ProbeResults } from "./probes/probe-results.ts";
export { runProbes } from "./probes/run-probes.ts";
export { listWalletStates } from "./probes/wallet-commands.ts";
export { planClusters } from "./rollouts/cluster-plans.ts";
export { observeRun } from "./rollouts/observe-run.ts";
export { readDnsNames } from "./route/certificates/certificate-names.ts";
export { breakLink } from "./route/create-link.ts";
export { isLocalBackend } from "./route/database-link.ts";
export { findSharedLogin, identifyLogin } from "./route/database-login.ts";
export { findClash } from "./route/entry/clashing-listeners.ts";
export { mayShareNamespace } from "./route/entry/select-pods.ts";
export { stripKind } from "./route/entry/topology.ts";
export {
  findHandover,
  isSuperuser,
  listPostgresMembers,
  listUnguarded,
  listUnsafeguarded,
  showsItsStart,
} from "./route/handover-fence.ts";
export { findRepeatedHostIds, groupHosts } from "./route/host-groups.ts";
export {
  findInMembers,
  getEntry,
  getReplicaName,
  listMembers,
  locateOption,
  type Member,
} from "./route/members.ts";
export { locateMountedFiles, locatePeerChecks } from "./route/mounted-files.ts";
export { groupNodes } from "./route/node-groups.ts";
export { addNodeLinks } from "./route/node-links.ts";
export { type HostContext, resolveHostRoute, resolveRoutes } from "./route/resolve-routes.ts";
export { findUnpersistedData } from "./route/unpersisted-data.ts";
export { isOnHost, listUnverifiedServers } from "./route/unverified-servers.ts";
export { watchesOneMember } from "./route/watchdog-settings.ts";
export { type Abandonment, ignoresCleanExit } from "./starts/abandonment.ts";
export { type ComposeFacts, observeCompose } from "./starts/compose-facts.ts";
export { findClusterServices, planProject } from "./starts/plan-project.ts";
export { observeUnit, type UnitFacts } from "./starts/unit-facts.ts";
