import type { Clock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import pLimit from "p-limit";
import type { Incident } from "./incident.ts";
import type { MemberCluster } from "./member-cluster.ts";
import { type Fact, Scene } from "./scene.ts";
import { startMembers } from "./start-members.ts";

/** An incident that hangs is reported by name, well before the whole suite times out. */
const incidentTimeoutMs = 120_000;

/** The result of checking one fact. */
export interface Finding {
  readonly sentence: string;
  /** The error if the check failed, or undefined if it passed. */
  readonly problem: unknown;
}

/** Runs an incident once, on a new cluster. */
export async function playIncident(incident: Incident, signal: AbortSignal): Promise<Finding[]> {
  await using cluster = await startNext(incident, signal);
  using scene = new Scene(cluster);
  const ended = new AbortController();
  const hang = rejectOnHang(cluster.clock, ended.signal);
  await Promise.race([incident.play(scene), hang]).catch((error) => {
    scene.check("it can be played to its end", Promise.reject(error));
  });
  ended.abort();
  return await Promise.all(scene.facts.map(lookAt));
}

/** Waits on both clocks, because a virtual one falls behind on a busy machine and races ahead on an idle one. */
async function rejectOnHang(clusterClock: Clock, signal: AbortSignal): Promise<never> {
  const clocks = [clusterClock, createRealClock()];
  await Promise.all(clocks.map((clock) => clock.sleep(incidentTimeoutMs, signal)));
  throw new Error(`the incident has not ended after ${incidentTimeoutMs / 1000} s`);
}

async function lookAt({ sentence, check }: Fact): Promise<Finding> {
  try {
    await check;
    return { sentence, problem: undefined };
  } catch (problem) {
    return { sentence, problem };
  }
}

const startQueue = pLimit(1);

/**
 * Starts clusters one at a time. Startup is CPU-heavy, and would make other members miss
 * heartbeats.
 */
function startNext(incident: Incident, signal: AbortSignal): Promise<MemberCluster> {
  return startQueue(async () => {
    const cluster = await startMembers(signal, incident);
    using scene = new Scene(cluster);
    await scene.roles();
    return cluster;
  });
}
