import type { ComposeProject, ComposeService, Position, TruthTable } from "@leaderlab/check-model";
import type { ComposeResult, MissedStart } from "@leaderlab/check-orchestrators";
import { simulateCompose } from "../common/cached-simulations.ts";
import { type Abandonment, findAbandonment } from "./abandonment.ts";
import { planProject } from "./plan-project.ts";

/** A service that `docker compose up` did not start because of a dependency's health. */
interface StalledService extends Omit<MissedStart, "service"> {
  readonly service: ComposeService;
  /** The entry of `depends_on` that was not met. */
  readonly position: Position;
  /** Whether it did start when another node won the election. */
  readonly dependsOnLeader: boolean;
}

/** What happened when a Compose project was simulated. */
export interface ComposeFacts extends ComposeProject {
  readonly run: ComposeResult | undefined;
  readonly stalled: readonly StalledService[];
  /** The first node that Docker did not restart after it lost leadership. */
  readonly unrestartedNode: (ComposeService & { readonly abandonment: Abandonment }) | undefined;
}

/** Simulates `docker compose up` with the first and with the last node as leader, and the restart policies. */
export async function observeCompose(
  { services }: ComposeProject,
  tables: readonly TruthTable[],
): Promise<ComposeFacts> {
  const unrestartedNode = await findUnrestartedNode(services);
  const isAwaitedNode = (service: ComposeService) =>
    service.election !== undefined && listHealthDependents(service, services).length > 0;
  if (!services.some(isAwaitedNode))
    return { services, unrestartedNode, run: undefined, stalled: [] };
  const plan = planProject(services, tables);
  const runs = [await simulateCompose(plan, false), await simulateCompose(plan, true)];
  const missed = runs.flatMap((run) => run.missed);
  const stalled = services.flatMap((service) => {
    const [first, second] = missed.filter((item) => item.service === service.name);
    // A service that is stalled only by another stalled service is not reported again.
    if (first === undefined || first.reason === "not started") return [];
    const { position } =
      service.dependsOn.find((item) => first.awaited.includes(item.service)) ?? service;
    return [{ ...first, service, position, dependsOnLeader: second === undefined }];
  });
  return { services, unrestartedNode, run: runs[0], stalled };
}

/** Lists the services that wait for this one to be healthy. */
export function listHealthDependents(
  { name }: ComposeService,
  services: readonly ComposeService[],
): readonly ComposeService[] {
  return services.filter(({ dependsOn }) =>
    dependsOn.some(({ service, until }) => service === name && until === "healthy"),
  );
}

async function findUnrestartedNode(services: readonly ComposeService[]) {
  const affected = [];
  for (const service of services.filter(({ election }) => election === "yes")) {
    const { lndFlags, restart } = service;
    const plan = { ...dockerPlan, lndFlags, restart: toSystemdRestart(restart) };
    const abandonment = await findAbandonment(plan);
    if (abandonment !== "no") affected.push({ ...service, abandonment });
  }
  return affected.find(({ abandonment }) => abandonment === "yes") ?? affected[0];
}

/** Docker has no startup timeout, and restarts a container almost immediately. */
const dockerPlan = {
  startedWhen: "running",
  afterStart: "pass",
  startLimitMs: Number.POSITIVE_INFINITY,
  watchdogMs: Number.POSITIVE_INFINITY,
  restartDelayMs: 100,
  burst: { starts: Number.POSITIVE_INFINITY, withinMs: 0 },
} as const;

function toSystemdRestart(policy: string) {
  if (/^(always|unless-stopped|any)$/.test(policy)) return "always";
  // Docker does not reset the count of `on-failure:N`, so that policy ends up as `no`.
  return /^on-failure(:0)?$/.test(policy) ? "on-failure" : "no";
}
