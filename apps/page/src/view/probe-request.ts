import type { runProbeIn } from "@leaderlab/check/shell";

/** The readiness probe of a run that has none of its own. */
export const defaultProbe = "lncli state | grep -q SERVER_ACTIVE";

/** The same probe for a real cluster, where a hanging lnd must not hang it too. */
export const recommendedProbe = `timeout 4 ${defaultProbe}`;

/** A command to run in `check`'s virtual shell, against a node in this state. */
export interface ProbeRequest {
  readonly command: string;
  readonly state: Parameters<typeof runProbeIn>[0];
}
