import type { HeldState, Lane, ProbeTimings, StartCondition } from "@leaderlab/check-model";
import type { ClusterNode } from "@leaderlab/cluster-core";
import { LaneRecorder } from "../common/lane-recorder.ts";
import { startIdleCluster } from "../common/start-idle-cluster.ts";
import { ContainerHealth } from "./container-health.ts";

/** A service that Compose starts. It is plain data, so that results can be cached by value. */
export interface PlannedService {
  readonly name: string;
  readonly isNode: boolean;
  /** The flags that give a simulated node its version and election timings. Default: none. */
  readonly lndFlags?: readonly string[] | undefined;
  /** Its healthcheck, and the lnd states in which that passes. */
  readonly health?: { readonly timings: ProbeTimings; readonly passesIn: readonly HeldState[] };
  readonly isHealthy?: boolean;
  readonly dependsOn: readonly { readonly service: string; readonly until: StartCondition }[];
}

/** A service that never started, and why. */
export interface MissedStart {
  readonly service: string;
  /** The dependencies that it was still waiting for. */
  readonly awaited: readonly string[];
  readonly reason: "unhealthy" | "no healthcheck" | "not started";
  readonly atMs: number;
}

/** What happened after `docker compose up`. */
export interface ComposeResult {
  readonly missed: readonly MissedStart[];
  readonly lanes: readonly Lane[];
}

/** The delay between starting two nodes, so that they campaign in a known order. */
const staggerMs = 1000;

/** A container that is still starting after this many checks is assumed never to become healthy. */
const maxRounds = 1000;

/**
 * Simulates `docker compose up` on an in-memory cluster. Which node wins the election is a matter
 * of chance, so nodes that could start together do so in file order, or in reverse if `isReversed`
 * is set.
 */
export async function simulateCompose(
  services: readonly PlannedService[],
  isReversed: boolean,
): Promise<ComposeResult> {
  const nodes = services.filter(({ isNode }) => isNode);
  await using cluster = await startIdleCluster(
    Math.max(1, nodes.length),
    1,
    (index) => nodes[index]?.lndFlags ?? [],
  );
  const startMs = cluster.clock.now();
  const lanes = new LaneRecorder();
  const containers = new Map<string, Container>();
  const getNode = ({ name }: PlannedService) =>
    cluster.nodes[nodes.findIndex((item) => item.name === name)];
  const now = () => cluster.clock.now() - startMs;
  const recordLanes = () => {
    for (const service of services) {
      const appearance = containers.get(service.name)?.appearance ?? notStarted;
      lanes.note(service.name, { atMs: now(), ...appearance });
    }
  };
  for (let round = 0; round < maxRounds; round++) {
    const startableServices = services.filter(
      (service) =>
        !containers.has(service.name) && service.dependsOn.every((item) => isMet(item, containers)),
    );
    for (const service of isReversed ? startableServices.toReversed() : startableServices) {
      const node = service.isNode ? getNode(service) : undefined;
      void node?.start().catch(() => {});
      containers.set(service.name, new Container(service, node, now()));
      if (node !== undefined) await cluster.time.advance(staggerMs);
    }
    recordLanes();
    const startingContainers = [...containers.values()].filter(
      ({ health }) => health?.status === "starting",
    );
    if (startableServices.length > 0) continue;
    if (startingContainers.length === 0) break;
    const dueMs = Math.min(...startingContainers.map(({ health }) => health?.nextMs ?? 0));
    await cluster.time.advance(Math.max(0, dueMs - now()));
    for (const container of startingContainers) container.check(now());
  }
  const missed = services.filter(({ name }) => !containers.has(name));
  return {
    missed: missed.map((service) => ({
      ...explainMissedStart(service, containers),
      service: service.name,
      atMs: now(),
    })),
    lanes: lanes.lanes(0, now() + staggerMs),
  };
}

const notStarted = { label: "not started", tone: "down" } as const;

class Container {
  readonly health: ContainerHealth | undefined;
  readonly #service: PlannedService;
  readonly #node: ClusterNode | undefined;

  constructor(service: PlannedService, node: ClusterNode | undefined, startedMs: number) {
    this.#service = service;
    this.#node = node;
    this.health = service.health && new ContainerHealth(service.health.timings, startedMs);
  }

  check(nowMs: number): void {
    if (this.health === undefined || this.health.nextMs > nowMs) return;
    const state = this.#node === undefined ? "SERVER_ACTIVE" : this.#node.state;
    this.health.record(
      this.#service.health?.passesIn.includes(state ?? "nothing-listening") === true,
    );
  }

  get isHealthy(): boolean {
    return this.#service.isHealthy === true || this.health?.status === "healthy";
  }

  get appearance() {
    const status = this.health?.status ?? "running";
    const tone = {
      starting: "waiting",
      healthy: "good",
      unhealthy: "bad",
      running: "neutral",
    } as const;
    return { label: status, tone: tone[status] };
  }
}

type Dependency = PlannedService["dependsOn"][number];

function isMet(
  { service, until }: Dependency,
  containers: ReadonlyMap<string, Container>,
): boolean {
  const found = containers.get(service);
  return found !== undefined && (until !== "healthy" || found.isHealthy);
}

function explainMissedStart(
  { dependsOn }: PlannedService,
  containers: ReadonlyMap<string, Container>,
): Pick<MissedStart, "awaited" | "reason"> {
  const unmetDependencies = dependsOn.filter((item) => !isMet(item, containers));
  const runningDependencies = unmetDependencies.filter(({ service }) => containers.has(service));
  const withoutHealthcheck = runningDependencies.filter(
    ({ service }) => containers.get(service)?.health === undefined,
  );
  const names = (dependencies: readonly Dependency[]) => dependencies.map(({ service }) => service);
  if (withoutHealthcheck.length > 0)
    return { awaited: names(withoutHealthcheck), reason: "no healthcheck" };
  if (runningDependencies.length > 0)
    return { awaited: names(runningDependencies), reason: "unhealthy" };
  return { awaited: names(unmetDependencies), reason: "not started" };
}
