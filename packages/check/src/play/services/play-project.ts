import type { ClusterNode } from "@leaderlab/cluster";
import type { HeldState, Lane } from "../../model/check-report.ts";
import type { StartCondition } from "../../model/deployment/compose-project.ts";
import type { ProbeTimings } from "../../model/deployment/probe.ts";
import { LaneRecorder } from "../lane-recorder.ts";
import { startIdleCluster } from "../start-idle-cluster.ts";
import { ContainerHealth } from "./container-health.ts";

/** A service that compose starts. Only plain values, so that equal projects are played once. */
export interface PlannedService {
  readonly name: string;
  /** Whether it runs a node of the cluster. */
  readonly isNode: boolean;
  /** Its healthcheck, and the states of its lnd in which that passes. */
  readonly health?: { readonly timings: ProbeTimings; readonly passesIn: readonly HeldState[] };
  /** Whether it turns healthy as far as is known. */
  readonly isHealthy?: boolean;
  readonly dependsOn: readonly { readonly service: string; readonly until: StartCondition }[];
}

/** Why a service was not started. */
export interface MissedStart {
  readonly service: string;
  /** Those for which it waited in vain. */
  readonly awaited: readonly string[];
  readonly reason: "unhealthy" | "no healthcheck" | "not started";
  readonly atMs: number;
}

/** What happened after `docker compose up`. */
export interface PlayedProject {
  readonly missed: readonly MissedStart[];
  readonly lanes: readonly Lane[];
}

/** Nodes that are started together campaign in the order in which Docker happens to start them. */
const apartMs = 1000;

/** A container that is still starting after this many checks is assumed never to become healthy. */
const maxRounds = 1000;

/**
 * Runs `docker compose up` on a cluster in memory. The nodes that may start at the same time do so in the order of the
 * services, or in the opposite one: who leads is chance.
 */
export async function playProject(
  services: readonly PlannedService[],
  isReversed: boolean,
): Promise<PlayedProject> {
  const nodes = services.filter(({ isNode }) => isNode);
  await using cluster = await startIdleCluster(Math.max(1, nodes.length));
  const beganMs = cluster.clock.now();
  const lanes = new LaneRecorder();
  const started = new Map<string, Container>();
  const nodeOf = ({ name }: PlannedService) =>
    cluster.nodes[nodes.findIndex((one) => one.name === name)];
  const now = () => cluster.clock.now() - beganMs;
  const note = () => {
    for (const service of services) {
      const look = started.get(service.name)?.look ?? notStarted;
      lanes.note(service.name, { atMs: now(), ...look });
    }
  };
  for (let round = 0; round < maxRounds; round++) {
    const next = services.filter(
      (service) =>
        !started.has(service.name) && service.dependsOn.every((one) => isMet(one, started)),
    );
    for (const service of isReversed ? next.toReversed() : next) {
      const node = service.isNode ? nodeOf(service) : undefined;
      void node?.start().catch(() => {});
      started.set(service.name, new Container(service, node, now()));
      if (node !== undefined) await cluster.time.advance(apartMs);
    }
    note();
    const open = [...started.values()].filter(({ health }) => health?.status === "starting");
    if (next.length > 0) continue;
    if (open.length === 0) break;
    const dueMs = Math.min(...open.map(({ health }) => health?.nextMs ?? 0));
    await cluster.time.advance(Math.max(0, dueMs - now()));
    for (const container of open) container.check(now());
  }
  const missed = services.filter(({ name }) => !started.has(name));
  return {
    missed: missed.map((service) => ({
      ...reasonOf(service, started),
      service: service.name,
      atMs: now(),
    })),
    lanes: lanes.lanes(0, now() + apartMs),
  };
}

const notStarted = { label: "not started", tone: "down" } as const;

/** A started service. */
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
    this.health.take(
      this.#service.health?.passesIn.includes(state ?? "nothing-listening") === true,
    );
  }

  get isHealthy(): boolean {
    return this.#service.isHealthy === true || this.health?.status === "healthy";
  }

  get look() {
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

function isMet({ service, until }: Dependency, started: ReadonlyMap<string, Container>): boolean {
  const found = started.get(service);
  return found !== undefined && (until !== "healthy" || found.isHealthy);
}

function reasonOf(
  { dependsOn }: PlannedService,
  started: ReadonlyMap<string, Container>,
): Pick<MissedStart, "awaited" | "reason"> {
  const unmet = dependsOn.filter((one) => !isMet(one, started));
  const running = unmet.filter(({ service }) => started.has(service));
  const unchecked = running.filter(({ service }) => started.get(service)?.health === undefined);
  const [awaited, reason] =
    unchecked.length > 0
      ? ([unchecked, "no healthcheck"] as const)
      : running.length > 0
        ? ([running, "unhealthy"] as const)
        : ([unmet, "not started"] as const);
  return { awaited: awaited.map(({ service }) => service), reason };
}
