import type { FaultSpec } from "./fault-table.ts";

/** Whether a fault lets nothing cross its link, be it silently or by resetting every connection. */
export function isPartition(
  spec: FaultSpec,
): spec is Extract<FaultSpec, { kind: "blackhole" | "reset" }> {
  return spec.kind === "blackhole" || spec.kind === "reset";
}
