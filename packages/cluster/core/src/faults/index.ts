export type { ActiveFault } from "./active-fault.ts";
export { type FaultField, fieldsOfFault } from "./fault-fields.ts";
export { type AppliedToxic, FaultError, type RuntimeKind, type Undo } from "./fault-kind.ts";
export {
  describeFault,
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
export { parseFaultSpec } from "./parse-fault.ts";
