import type { runProbeIn } from "@leaderlab/check-shell/judge-in";

/** The readiness probe of a run that has none of its own. */
export const defaultProbe = "lncli state | grep -q SERVER_ACTIVE";

/** A command to run in `check`'s virtual shell, against a node in this state. */
export interface ProbeRequest {
  readonly command: string;
  readonly state: Parameters<typeof runProbeIn>[0];
}
