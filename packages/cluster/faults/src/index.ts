export type { ActiveFault, InjectOptions } from "./active-fault.ts";
export {
  type AppliedToxic,
  type CallFault,
  FaultError,
  type FaultTargets,
  type RpcFault,
  type RuntimeKind,
  type Undo,
} from "./common/fault-kind.ts";
export {
  formatLinkName,
  isLinkMeant,
  isPeerLink,
  type LinkName,
  parseLinkName,
  selectsEtcdLink,
  selectsLink,
} from "./common/link-name.ts";
export {
  type ChunkContent,
  type Direction,
  type Judge,
  strictest,
  type Toxic,
  type Verdict,
} from "./common/toxic.ts";
export { createFaultBoard, type FaultBoard } from "./fault-board.ts";
export { type FaultField, fieldsOfFault } from "./fault-fields.ts";
export {
  describeFault,
  type FaultInput,
  type FaultName,
  type FaultSpec,
  faultJsonSchema,
  faultKind,
  faultKinds,
  faultNames,
  faultSchema,
  preferredFaultName,
  resolveFaultAlias,
  resolveFaultName,
} from "./fault-table.ts";
export { isPartition } from "./is-partition.ts";
export { type ClusterLink, createLinkShorthand, type LinkFaultName } from "./link-shorthand.ts";
export { parseFaultSpec } from "./parse-fault.ts";
