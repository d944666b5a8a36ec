export { findClusterGuard } from "./cluster/cluster-guard.ts";
export type {
  ClusterPlan,
  PlannedBudget,
  PlannedProbe,
  PlannedService,
  PlannedWorkload,
} from "./cluster/cluster-plan.ts";
export type {
  ClusterResult,
  DrainOutcome,
  ScenarioResult,
  UpdateResult,
} from "./cluster/cluster-result.ts";
export type {
  EvaluatedCluster,
  JointFacts,
  PlannedCluster,
  ScenarioName,
  WorkloadRollout,
} from "./cluster/evaluated-cluster.ts";
export {
  defaultKubernetesVersion,
  isKubernetesVersion,
  type KubernetesVersion,
  kubernetesVersion,
} from "./cluster/kubernetes-version.ts";
export { getSessionTtl, getStaleKeySeconds } from "./cluster/session-ttl.ts";
export { mayConfigureTls, mentionsTlsConfig, tlsVariablePattern } from "./deployment/client-tls.ts";
export type {
  ComposeProject,
  ComposeService,
  ServiceDependency,
  StartCondition,
} from "./deployment/compose-project.ts";
export { type DeclaredNode, listFlagErrors } from "./deployment/declared-node.ts";
export type { Deployment } from "./deployment/deployment.ts";
export { clientServices, detectWorkloadElection, selectsWorkload } from "./deployment/election.ts";
export { type Fence, mayConcernFence, readFence } from "./deployment/fence.ts";
export {
  baseName,
  cleanPath,
  type FileMount,
  type LocateFile,
  type ProvidedFile,
  resolvePath,
  type VolumeFile,
} from "./deployment/file-mount.ts";
export { flagEntries } from "./deployment/flag-entries.ts";
export {
  type ComposeAddresses,
  type DeployedProxy,
  type Host,
  isIpAddress,
  isLoopback,
  type PodAddresses,
  type ProxyTraits,
} from "./deployment/host.ts";
export {
  describeMissingProgram,
  getOfficialMinorVersion,
  hasBusyBoxWget,
  isInSomeImages,
  listExtraPaths,
} from "./deployment/image-programs.ts";
export {
  type DeclaredSecret,
  type DeployedProgram,
  type Infrastructure,
  type KubeletCommand,
  type NamedService,
  readProgramText,
  type ServiceReference,
} from "./deployment/infrastructure.ts";
export { joinDeployments } from "./deployment/join-deployments.ts";
export {
  type ContainerInit,
  defaultConfPath,
  findMissingFile,
  findVolume,
  hasPlaceholder,
  hasUnknownLine,
  hasUnknownOutput,
  isUnknownText,
  type LndLaunch,
  type MountedFile,
  type NodeProcesses,
  type ProcessSpec,
  type StopHook,
  startsWithUnknownValue,
  toMountedFile,
  unknownOutput,
  unknownValue,
  type Volume,
} from "./deployment/launch.ts";
export { maxClusterNodes, maxDsnLength } from "./deployment/limits.ts";
export {
  describeListener,
  findListener,
  isWrongPort,
  type ListeningPorts,
  listLoopbackPorts,
  type PortMismatch,
} from "./deployment/listening-ports.ts";
export {
  formatImageVersion,
  type ImageVersion,
  isOfficialImage,
  mayBeOtherImage,
  parseImageVersion,
  withImageEntrypoint,
} from "./deployment/lnd-image.ts";
export {
  declareLndAdvice,
  isLeaderProxy,
  isPeerPool,
  type LndAddress,
  leadsToLeaderProxy,
  listGuessedPools,
  lndPools,
  markLeaderProxies,
} from "./deployment/lnd-pools.ts";
export {
  type ConfEntry,
  type ConfigError,
  createEntry,
  detectDeclaredElection,
  type EffectiveConfig,
  type ElectionStatus,
  enablesElection,
  findLastEntry,
  findRestApi,
  getElectionPrefix,
  hasWatchdog,
  isEnabled,
  isNodeOption,
  type LndSettings,
  networks,
  type RestApi,
  type Shutdown,
  type StartedReplica,
} from "./deployment/lnd-settings.ts";
export type {
  LabelSelector,
  NetworkPolicy,
  NetworkRules,
  PolicyPeer,
  PolicyPort,
  PolicyRule,
} from "./deployment/network-policy.ts";
export {
  createWaiter,
  explainUnreachable,
  findShellCall,
  isAboutLnd,
  type ParsedContainer,
  type ParsedProbe,
  type ShellProgram,
} from "./deployment/parsed-probe.ts";
export {
  defaultGraceSeconds,
  kubernetesTimings,
  type Probe,
  type ProbeAction,
  type ProbedContainer,
  type ProbeRole,
  type ProbeTimings,
} from "./deployment/probe.ts";
export {
  type BodyMatch,
  checksLeaderProxy,
  type FailurePenalty,
  type HttpCheck,
  type IdleLimit,
  isGrpcPort,
  isIdleTimeoutTooShort,
  isRestPort,
  macaroonHeaders,
  type PoolCheck,
  type PooledServer,
  type ProxiedPool,
  type ProxyFix,
  type ProxyListener,
  type ProxySetting,
  peerPort,
  type Transport,
  type UnevaluatedDirective,
} from "./deployment/proxied-pool.ts";
export type { RbacBinding, RbacRole } from "./deployment/rbac.ts";
export type { ServiceUnit, Supervision } from "./deployment/service-unit.ts";
export { isWalletScript } from "./deployment/wallet-scripts.ts";
export {
  findGuardedCommand,
  type Guard,
  getWatchedPrefix,
  type Handover,
  hasWiderPrefix,
  isWatchdogPath,
  leaseFileVariable,
  type WatchdogLaunch,
} from "./deployment/watchdog.ts";
export {
  type DeploymentControl,
  type DisruptionBudget,
  type FieldValue,
  type FieldValues,
  type KubernetesObject,
  type KubernetesObjects,
  type LabelExpression,
  noObjects,
  type PodContainer,
  type PodCount,
  type ProxiedProbe,
  resolvePodCount,
  type Service,
  type ServicePort,
  type StatefulSetControl,
  type Workload,
} from "./deployment/workload.ts";
export {
  type FileKind,
  type Linted,
  type LintSettings,
  type Rewrite,
  type Shell,
  shells,
  type Unjudged,
} from "./file-kind.ts";
export { anyOf } from "./files/any-of.ts";
export {
  type ExpandedConfig,
  getFilePosition,
  type ProjectSource,
} from "./files/expanded-config.ts";
export { hasLine } from "./files/has-line.ts";
export { isBlank } from "./files/is-blank.ts";
export { JoinedText } from "./files/joined-text.ts";
export { mentionsLnd } from "./files/mentions-lnd.ts";
export { readToml } from "./files/read-toml.ts";
export { type Replacement, replaceRanges } from "./files/replace-ranges.ts";
export {
  ScriptText,
  type Substitution,
  scriptFromFile,
  scriptFromRange,
  scriptFromScalar,
  unixLines,
} from "./files/script-text.ts";
export { readShellArguments, shebangFlags } from "./files/shell-arguments.ts";
export {
  type Assignment,
  type Block,
  literalText,
  type Range,
  type Redirect,
  type ShellCommand,
  ShellSyntaxError,
  type SimpleCommand,
  type Word,
  type WordPart,
} from "./files/shell-syntax.ts";
export { SourceError, tryParse } from "./files/source-error.ts";
export { assertSizeLimit, maxPlainChars, maxSourceBytes, tooLarge } from "./files/source-limit.ts";
export { decodeSource, sourceOf } from "./files/source-of.ts";
export { SourcePositions } from "./files/source-positions.ts";
export { restoreBom, type SourceText } from "./files/source-text.ts";
export { isKubernetesObject, readYaml, yamlRoots } from "./files/yaml-document.ts";
export {
  booleanAt,
  entriesAt,
  findEntry,
  itemsAt,
  joinScalars,
  nodeAt,
  numberAt,
  parseBoolean,
  textAt,
  toPlainValue,
  withKeys,
  type YamlEntry,
  type YamlMap,
  type YamlNode,
  type YamlScalar,
} from "./files/yaml-node.ts";
export {
  type Edit,
  type Finding,
  isSameEdit,
  isSameFinding,
  isSamePosition,
  type Notice,
  type Position,
  type SilencedFinding,
  startsWithin,
} from "./findings/finding.ts";
export { type HeldState, heldStates } from "./findings/held-state.ts";
export {
  type Consequence,
  classifyImpact,
  getOpenCondition,
  getSeverity,
  type Impact,
  policy,
  type Uncertainty,
  withUncertainty,
} from "./findings/policy.ts";
export {
  isTimed,
  isTrafficKind,
  obstacleRequirementIds,
  type Protocol,
  podRequirementIds,
  protocolNames,
  quotesFinding,
  type Requirement,
  type RequirementId,
  routingRequirementIds,
  type TrafficKind,
  trafficKinds,
} from "./findings/requirement.ts";
export type { Rule, RuleFamily, Severity } from "./findings/rule.ts";
export { type RuleId, ruleIds } from "./findings/rule-id.ts";
export {
  combineRuns,
  formatAction,
  formatDuration,
  formatExitCodes,
  formatExpected,
  formatList,
  formatNotice,
  formatPosition,
  formatSample,
  formatVerdict,
  slowestMs,
  verdictHeading,
} from "./format.ts";
export { memoize } from "./memoize.ts";
export {
  breaks,
  type CheckContract,
  type CheckEvidence,
  type CheckOutcome,
  type CheckReport,
  collectEvidence,
  failsCheck,
  freezeScenario,
  isFailure,
  isSkipped,
  type Lane,
  type LaneSegment,
  type Measure,
  outageMeasure,
  outcomeOf,
  type ProbeRun,
  rateScenario,
  type ScenarioVerdict,
  type StateVerdict,
  type Survival,
  type SurvivalAnswer,
  severalReadyMeasure,
  splitBrainMeasure,
  type TruthTable,
} from "./results/check-report.ts";
export { getExpectedResult, getExpectedResults } from "./results/expectations.ts";
export { proxyLimits } from "./results/proxy-limits.ts";
export type { PoolFacts, Rejection, TransportFailure } from "./route/pool-facts.ts";
export type {
  BaseLink,
  ClientAccess,
  EntryLink,
  LinkDefect,
  NodeGroup,
  NodeMisconfiguration,
  ResolvedLink,
  ResolvedRoute,
  SharedId,
  VerifyingClient,
} from "./route/resolved-route.ts";
export {
  type LinkKind,
  type LinkStatus,
  linkQuestions,
  linkRules,
  type Route,
  type RouteLink,
} from "./route/route.ts";
export { decodeBase64Text, isBase64 } from "./secrets/base64.ts";
export { Redactor, redactText } from "./secrets/redactor.ts";
export { findSecretValues } from "./secrets/secret-values.ts";
export {
  formatClusterSubject,
  formatCommandSubject,
  getOwner,
  isInContainer,
  isInWorkloadOf,
  SubjectTree,
} from "./subject.ts";
export { getUrlPort } from "./url-port.ts";
