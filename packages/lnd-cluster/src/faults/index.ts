export type { ActiveFault, InjectOptions } from "./active-fault.ts";
export { createFaultBoard, type FaultBoard, type FaultChange } from "./fault-board.ts";
export { type FaultField, fieldsOfFault } from "./fault-fields.ts";
export {
  type AppliedToxic,
  FaultError,
  type FaultKind,
  type FaultTargets,
  type RpcFault,
  type RuntimeKind,
  type Undo,
} from "./fault-kind.ts";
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
export {
  formatLinkName,
  isLinkMeant,
  isPeerLink,
  type LinkName,
  parseLinkName,
} from "./link-name.ts";
export type { ClusterLink, LinkFaultName } from "./link-shorthand.ts";
export { parseFaultSpec } from "./parse-fault.ts";
export {
  type ChunkContent,
  type Direction,
  type Judge,
  type LinkChunk,
  strictest,
  type Toxic,
  type Verdict,
} from "./toxic.ts";
