import { resolveDeployment } from "../harness/launch/resolve-deployment.ts";
import type { Deployment } from "../model/deployment/deployment.ts";

/** Resolves a deployment as `check` does before it applies the rules. */
export const resolveWithDefaults = (deployment: Deployment) => resolveDeployment(deployment, {});
