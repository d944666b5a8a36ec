import { formatSeconds } from "@leaderlab/clock";
import { etcdStatus } from "../view/etcd-status.ts";
import type { Headline } from "../view/headline.ts";
import type { TimelineLane } from "../view/lanes.ts";
import { type DisplayedState, isPartitioned } from "../view/node-view.ts";
import type { Cast, KeyView, ProcessView, Scene } from "./scene.ts";
import { viewStores } from "./view-stores.ts";

/** A lease, as the lab's API reports it. */
export interface LiveLease {
  readonly grantedTtlSeconds: number;
  readonly remainingMs: number;
  readonly keys: readonly string[];
}

/** The maximum number of programs, and of keys, that get a row. */
const maxRows = 6;

/** Presents a live lab without lnd nodes: the user's programs, their links, and the leased keys. */
export class ProgramCast implements Cast {
  readonly messages = [];
  /** The leases at the present. The lab keeps no history of them. */
  leases: readonly LiveLease[] = [];
  /** The number of open connections on each program's link. */
  connections: ReadonlyMap<string, number> = new Map();

  lanes(lanes: readonly TimelineLane[]): readonly TimelineLane[] {
    return lanes.filter(({ kind }) => kind === "members");
  }

  scene(state: DisplayedState): Scene {
    const { programs = [] } = state;
    const processes = programs.map((name) => this.#viewProgram(name, state));
    const keys = this.leases.flatMap(viewKeys).toSorted((a, b) => a.owner.localeCompare(b.owner));
    const count = (items: readonly unknown[]) =>
      items.length > maxRows ? ` (${maxRows} of ${items.length})` : "";
    return {
      headline: describePrograms(processes, state),
      processesTitle: programs.length === 0 ? "" : `Your programs${count(programs)}`,
      processes: processes
        .toSorted(
          (a, b) =>
            Number(programs.length > maxRows && b.isPartitioned) -
            Number(programs.length > maxRows && a.isPartitioned),
        )
        .slice(0, maxRows),
      storesTitle: state.members.length > 0 ? "etcd members" : "etcd",
      stores: viewStores(state).map((member) => ({ ...member, values: [] })),
      status: state.members.length > 0 ? etcdStatus(state) : undefined,
      ...(keys.length > 0 && {
        keys: { title: `Keys with a lease, now${count(keys)}`, rows: keys.slice(0, maxRows) },
      }),
    };
  }

  #viewProgram(name: string, state: DisplayedState): ProcessView {
    if (isPartitioned(state, name)) {
      return { name, appearance: "stranded", caption: "Partitioned", isPartitioned: true };
    }
    const count = this.connections.get(name) ?? 0;
    const caption =
      count === 0 ? "Not connected" : `${count} ${count === 1 ? "connection" : "connections"}`;
    return { name, appearance: "idle", caption, isPartitioned: false };
  }
}

function viewKeys({ grantedTtlSeconds, remainingMs, keys }: LiveLease): readonly KeyView[] {
  const ttlMs = grantedTtlSeconds * 1000;
  // Clients renew after a third of the TTL, so a lease below half of it has missed a renewal.
  const isExpiring = remainingMs < ttlMs / 2;
  const caption = isExpiring
    ? `lease: ${Math.ceil(remainingMs / 1000)} s left`
    : `${formatSeconds(ttlMs)} lease`;
  const fraction = Math.min(1, remainingMs / ttlMs);
  return keys.map((owner) => ({ owner, position: undefined, caption, fraction, isExpiring }));
}

function describePrograms(programs: readonly ProcessView[], state: DisplayedState): Headline {
  if (!state.isEtcdRunning) {
    return { title: "etcd is down.", detail: "Leases can't be renewed.", isProblem: true };
  }
  const [first, ...others] = programs.filter((program) => program.isPartitioned);
  if (first !== undefined) {
    const subject = others.length === 0 ? `${first.name} is` : `${others.length + 1} programs are`;
    return { title: `${subject} partitioned from etcd.`, detail: "", isProblem: true };
  }
  const detail =
    programs.length === 0
      ? "Register a program to give it its own link, which you can then break."
      : "Click a link to partition that program.";
  return { title: "etcd is running.", detail, isProblem: false };
}
