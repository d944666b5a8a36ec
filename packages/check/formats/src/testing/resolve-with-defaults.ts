import { resolveDeployment } from "@leaderlab/check-launch";
import type { Deployment } from "@leaderlab/check-model";

/** Resolves a deployment as `check` does before it applies the rules. */
export const resolveWithDefaults = (deployment: Deployment) => resolveDeployment(deployment, {});
