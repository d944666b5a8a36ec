import { findQueue, type LiveKey, type LiveLease } from "../../src/scene/contenders.ts";
import { ProgramCast } from "../../src/scene/program-cast.ts";
import type { Player } from "../player/player.ts";
import { apiAddress } from "../screens/host.ts";
import type { LiveSnapshot } from "./live-lab.ts";

const timeoutMs = 10_000;
/** The number of programs whose connections are counted, which costs one request each. */
const maxPolledPrograms = 12;
/** The number of locks and elections that are followed, which costs one request each. */
const maxPolledQueues = 6;

/** Follows the user's programs in a live lab, and their leases if the lab has no lnd nodes. */
export class LivePrograms {
  readonly #player: Player;
  #cast = new ProgramCast();
  #isPolling = false;

  constructor(player: Player) {
    this.#player = player;
  }

  /** The changes in the programs' locks and elections. */
  get story() {
    return this.#cast.contenders.story;
  }

  /** Forgets what was observed, because the lab has restarted. */
  reset(): void {
    this.#cast = new ProgramCast();
  }

  /** Called with each snapshot of the lab, and its time on the timeline. */
  update(snapshot: LiveSnapshot, atMs: number): void {
    const { nodes, links } = snapshot;
    const builtIn = new Set(["proxy", ...nodes.map(({ name }) => name)]);
    const programs = links
      .filter((link) => link.endsWith(":etcd"))
      .map((link) => link.slice(0, -":etcd".length))
      .filter((name) => !builtIn.has(name));
    this.#player.programs = programs;
    this.#player.isStandalone = snapshot.etcdEndpoints.length === 0;
    if (nodes.length > 0) return;
    if (this.#player.cast !== this.#cast) this.#player.setCast(this.#cast);
    if (!this.#isPolling) void this.#poll(snapshot, programs.slice(0, maxPolledPrograms), atMs);
  }

  async #poll(
    { isOwnEtcd, isEtcdRunning, members }: LiveSnapshot,
    programs: readonly string[],
    atMs: number,
  ) {
    const cast = this.#cast;
    this.#isPolling = true;
    const hasLeader = members.length === 0 || members.some(({ name, leader }) => name === leader);
    const canListLeases = isOwnEtcd && isEtcdRunning && hasLeader;
    const [leases, ...stats] = await Promise.all([
      canListLeases ? getJson<readonly LiveLease[]>("etcd/leases") : undefined,
      ...programs.map((name) =>
        getJson<{ readonly openConnections: number }>(`programs/${encodeURIComponent(name)}`),
      ),
    ]);
    const keys = leases && (await getQueuedKeys(leases));
    if (leases && keys) cast.contenders.observe(atMs, leases, keys);
    cast.leases = leases ?? [];
    cast.connections = new Map(
      programs.map((name, index) => [name, stats[index]?.openConnections ?? 0]),
    );
    this.#isPolling = false;
    // Setting the cast again redraws its lanes, which would be stale while the lab's clock is paused.
    if (this.#player.cast === cast) this.#player.setCast(cast);
  }
}

/** Reads the keys of the locks and elections. Resolves to undefined if any read fails. */
async function getQueuedKeys(
  leases: readonly LiveLease[],
): Promise<readonly LiveKey[] | undefined> {
  const queues = new Set(
    leases.flatMap(({ id, keys }) => keys.flatMap((key) => findQueue(key, id) ?? [])),
  );
  const lists = await Promise.all(
    [...queues]
      .sort()
      .slice(0, maxPolledQueues)
      .map(async (queue) => {
        const keys = await getJson<readonly LiveKey[]>(
          `etcd/keys?prefix=${encodeURIComponent(`${queue}/`)}`,
        );
        return keys?.filter(({ key, lease }) => findQueue(key, lease) === queue);
      }),
  );
  return lists.includes(undefined) ? undefined : lists.flatMap((keys) => keys ?? []);
}

/** Resolves to undefined on any failure, because the next snapshot triggers another attempt. */
async function getJson<Body>(path: string): Promise<Body | undefined> {
  try {
    const response = await fetch(`${apiAddress}${path}`, {
      signal: AbortSignal.timeout(timeoutMs),
    });
    return response.ok ? ((await response.json()) as Body) : undefined;
  } catch {
    return undefined;
  }
}
