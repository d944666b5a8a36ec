import { GoValueError, parseGoBool } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";

/** The feature gates of etcd 3.6 and their defaults. Mirrors: etcd server/features. */
const gates: ReadonlyMap<string, { readonly stage: "alpha" | "beta"; readonly isOn: boolean }> =
  new Map([
    ["CompactHashCheck", { stage: "alpha", isOn: false }],
    ["InitialCorruptCheck", { stage: "alpha", isOn: false }],
    ["LeaseCheckpoint", { stage: "alpha", isOn: false }],
    ["LeaseCheckpointPersist", { stage: "alpha", isOn: false }],
    ["SetMemberLocalAddr", { stage: "alpha", isOn: false }],
    ["StopGRPCServiceOnDefrag", { stage: "alpha", isOn: false }],
    ["TxnModeWriteWithSharedBuffer", { stage: "beta", isOn: true }],
  ]);
const stages: ReadonlyMap<string, "alpha" | "beta"> = new Map([
  ["AllAlpha", "alpha"],
  ["AllBeta", "beta"],
]);

/**
 * Maps deprecated flags to the gates that replace them. Mirrors: etcd
 * features.ExperimentalFlagToFeatureMap.
 */
export const gateFlags: ReadonlyMap<string, string> = new Map([
  ["experimental-stop-grpc-service-on-defrag", "StopGRPCServiceOnDefrag"],
  ["experimental-initial-corrupt-check", "InitialCorruptCheck"],
  ["experimental-compact-hash-check-enabled", "CompactHashCheck"],
  ["experimental-txn-mode-write-with-shared-buffer", "TxnModeWriteWithSharedBuffer"],
  ["experimental-enable-lease-checkpoint", "LeaseCheckpoint"],
  ["experimental-enable-lease-checkpoint-persist", "LeaseCheckpointPersist"],
]);

/**
 * Parses a value such as `LeaseCheckpoint=true,AllBeta=false`. Throws GoValueError with etcd's
 * message.
 */
export function parseFeatureGates(text: string): ReadonlyMap<string, boolean> {
  const overrides = new Map<string, boolean>();
  for (const pair of text.split(",").filter((part) => part !== "")) {
    const [, name = "", value] = /^([^=]*)(?:=(.*))?$/s.exec(pair) ?? [];
    const gate = name.trim();
    if (value === undefined) throw new GoValueError(configTexts.missingGateValue(gate));
    overrides.set(gate, readBool(gate, value.trim()));
  }
  for (const [gate, isOn] of [...overrides]) {
    const stage = stages.get(gate);
    if (stage === undefined && !gates.has(gate)) {
      throw new GoValueError(configTexts.unknownGate(gate));
    }
    for (const [name, definition] of gates)
      if (definition.stage === stage && !overrides.has(name)) overrides.set(name, isOn);
  }
  return overrides;
}

function readBool(gate: string, text: string): boolean {
  try {
    return parseGoBool(text);
  } catch (error) {
    const { message } = error as Error;
    throw new GoValueError(configTexts.invalidGateValue(gate, text, message));
  }
}

/** Returns whether a gate is enabled, falling back to its default. */
export function isGateOn(overrides: ReadonlyMap<string, boolean>, gate: string): boolean {
  return overrides.get(gate) ?? gates.get(gate)?.isOn ?? false;
}
