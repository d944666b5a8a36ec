import { type LiveLease, ProgramCast } from "../../src/scene/program-cast.ts";
import { copyButton } from "../dom/copy-link.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import { apiAddress, type LiveSnapshot } from "./live-lab.ts";

const timeoutMs = 10_000;
/** The number of programs whose connections are counted, which costs one request each. */
const maxPolledPrograms = 12;

/** Follows the user's programs in a live lab, and their leases if the lab has no lnd nodes. */
export class LivePrograms {
  readonly #player: Player;
  readonly #cast = new ProgramCast();
  #isPolling = false;

  constructor(player: Player) {
    this.#player = player;
  }

  /** Called with each snapshot of the lab. */
  update(snapshot: LiveSnapshot): void {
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
    if (!this.#isPolling) void this.#poll(snapshot, programs.slice(0, maxPolledPrograms));
  }

  async #poll({ isOwnEtcd, isEtcdRunning, members }: LiveSnapshot, programs: readonly string[]) {
    this.#isPolling = true;
    const hasLeader = members.length === 0 || members.some(({ name, leader }) => name === leader);
    const canListLeases = isOwnEtcd && isEtcdRunning && hasLeader;
    const [leases, ...stats] = await Promise.all([
      canListLeases ? getJson<readonly LiveLease[]>("etcd/leases") : undefined,
      ...programs.map((name) =>
        getJson<{ readonly openConnections: number }>(`programs/${encodeURIComponent(name)}`),
      ),
    ]);
    this.#cast.leases = leases ?? [];
    this.#cast.connections = new Map(
      programs.map((name, index) => [name, stats[index]?.openConnections ?? 0]),
    );
    this.#isPolling = false;
    this.#player.invalidate();
  }
}

/** Explains how to connect a program to a lab that has no lnd nodes. */
export function drawProgramHelp({ etcdEndpoints }: LiveSnapshot): readonly PageChild[] {
  const url = new URL(`${apiAddress}programs`, location.href).href;
  const register = `curl -H 'Content-Type: application/json' -d '{"name":"worker-1"}' ${url}`;
  return [
    make("h3", {}, "Connect a program"),
    make(
      "p",
      { class: "quiet" },
      "Any client can use etcd's endpoints. To inject faults into one program only, register it and use the endpoints in the response.",
    ),
    make(
      "dl",
      { class: "facts" },
      make("dt", {}, "etcd"),
      make("dd", {}, copyButton(etcdEndpoints.join(","))),
      make("dt", {}, "register"),
      make("dd", {}, copyButton(register)),
    ),
  ];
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
