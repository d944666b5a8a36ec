import { formatSeconds } from "@leaderlab/clock";
import { isPartitioned } from "@leaderlab/cluster-core/state";
import { pluralize } from "@leaderlab/text";
import { etcdStatus } from "../view/etcd-status.ts";
import { formatDuration } from "../view/format-time.ts";
import type { Headline } from "../view/headline.ts";
import type { TimelineLane } from "../view/lanes.ts";
import { type DisplayedState, ordinal } from "../view/node-view.ts";
import {
  type Contender,
  Contenders,
  describeRole,
  findQueue,
  hasMissedRenewal,
  type LiveLease,
} from "./contenders.ts";
import type { Cast, KeyView, ProcessView, Scene } from "./scene.ts";
import { viewStores } from "./view-stores.ts";

/** The maximum number of programs, and of keys, that get a row. */
const maxRows = 6;

const placeholder: ProcessView = {
  name: "your client",
  appearance: "idle",
  caption: "No lease yet",
  isPartitioned: false,
  hasNoLink: true,
};

/** Presents a live lab without nodes: the user's programs, their locks, and the leased keys. */
export class ProgramCast implements Cast {
  readonly contenders = new Contenders();
  /** The leases at the present. The lab keeps no history of them. */
  leases: readonly LiveLease[] = [];
  /** The number of open connections on each program's link. */
  connections: ReadonlyMap<string, number> = new Map();

  lanes(lanes: readonly TimelineLane[]): readonly TimelineLane[] {
    return [...this.contenders.lanes(maxRows), ...lanes.filter(({ kind }) => kind === "members")];
  }

  scene(state: DisplayedState, atMs: number): Scene {
    const programs = (state.programs ?? []).map((name) => this.#viewProgram(name, state));
    const contenders = this.contenders.at(atMs);
    // etcd cannot tell which program owns a key, so registered programs replace the keys' owners.
    const showsContenders = programs.length === 0 && contenders.length > 0;
    const known = showsContenders ? contenders.map(viewContender) : programs;
    const processes = known.length === 0 && this.leases.length === 0 ? [placeholder] : known;
    const keys = [
      ...contenders.map((contender) => viewQueuedKey(contender, atMs, state.isEtcdRunning)),
      ...this.leases.flatMap(viewOtherKeys).toSorted((a, b) => a.owner.localeCompare(b.owner)),
    ];
    const count = (items: readonly unknown[]) =>
      items.length > maxRows ? ` (${maxRows} of ${items.length})` : "";
    const title = showsContenders ? "Clients" : "Your programs";
    const keysTitle =
      contenders.length > 0 ? "etcd: the oldest key wins" : "Keys with a lease, now";
    const hasStores = !showsContenders || state.members.length > 0 || !state.isEtcdRunning;
    return {
      headline: describeLab(programs, contenders, state, atMs),
      processesTitle: processes.length === 0 ? "" : `${title}${count(processes)}`,
      processes: processes
        .toSorted(
          (a, b) =>
            Number(processes.length > maxRows && b.isPartitioned) -
            Number(processes.length > maxRows && a.isPartitioned),
        )
        .slice(0, maxRows),
      storesTitle: state.members.length > 0 ? "etcd members" : "etcd",
      stores: hasStores ? viewStores(state) : [],
      status: state.members.length > 0 ? etcdStatus(state) : undefined,
      ...(keys.length > 0 && {
        keys: { title: `${keysTitle}${count(keys)}`, rows: keys.slice(0, maxRows) },
      }),
    };
  }

  #viewProgram(name: string, state: DisplayedState): ProcessView {
    if (isPartitioned(state, name)) {
      return { name, appearance: "stranded", caption: "Partitioned", isPartitioned: true };
    }
    const count = this.connections.get(name) ?? 0;
    const caption = count === 0 ? "Not connected" : pluralize(count, "connection");
    return { name, appearance: "idle", caption, isPartitioned: false };
  }
}

function viewContender({
  name,
  position,
  isCandidate,
  isSilent,
  queue,
  key,
}: Contender): ProcessView {
  const process = {
    name,
    note: `${queue}/…${key.slice(-4)}`,
    isPartitioned: false,
    hasNoLink: true,
  };
  if (isSilent) return { ...process, appearance: "stranded", caption: "Not renewing its lease" };
  return position === 1
    ? { ...process, appearance: "leads", caption: isCandidate ? "Leader" : "Holds the lock" }
    : { ...process, appearance: "waits", caption: `Waiting, ${ordinal(position)} in line` };
}

function viewLease(ttlMs: number, remainingMs: number, isExpiring: boolean) {
  const caption = isExpiring
    ? `${Math.ceil(Math.max(0, remainingMs) / 1000)} s left`
    : `${formatSeconds(ttlMs)} lease`;
  return { caption, fraction: Math.min(1, remainingMs / ttlMs), isExpiring };
}

function viewQueuedKey(contender: Contender, atMs: number, isEtcdRunning: boolean): KeyView {
  const { name: owner, position, ttlMs, expiresMs, isSilent } = contender;
  return isEtcdRunning
    ? { owner, position, ...viewLease(ttlMs, expiresMs - atMs, isSilent) }
    : { owner, position, caption: "not renewed", isExpiring: true };
}

function viewOtherKeys(lease: LiveLease): readonly KeyView[] {
  const view = viewLease(
    lease.grantedTtlSeconds * 1000,
    lease.remainingMs,
    hasMissedRenewal(lease),
  );
  return lease.keys
    .filter((key) => findQueue(key, lease.id) === undefined)
    .map((owner) => ({ owner, position: undefined, ...view }));
}

/** Describes the holder that needs attention, or else the first. */
function describeHolder(contenders: readonly Contender[], atMs: number): Headline | undefined {
  const holders = contenders.filter(({ position }) => position === 1);
  const holder = holders.find(({ isSilent }) => isSilent) ?? holders[0];
  if (holder === undefined) return undefined;
  const next = contenders.find(({ queue, position }) => queue === holder.queue && position === 2);
  if (!holder.isSilent) {
    const detail = next === undefined ? "Nobody is waiting." : `${next.name} is next in line.`;
    return { title: `${holder.name} ${describeRole(holder)}.`, detail, isProblem: false };
  }
  const left = formatDuration(holder.expiresMs - atMs);
  return {
    title: `${holder.name} has stopped renewing its lease.`,
    detail:
      next === undefined
        ? `It expires in ${left}.`
        : `${next.name} is due to take over in ${left}.`,
    isProblem: true,
  };
}

function describeLab(
  programs: readonly ProcessView[],
  contenders: readonly Contender[],
  state: DisplayedState,
  atMs: number,
): Headline {
  if (!state.isEtcdRunning) {
    return { title: "etcd is down.", detail: "Leases can't be renewed.", isProblem: true };
  }
  const holder = describeHolder(contenders, atMs);
  const [first, ...others] = programs.filter((program) => program.isPartitioned);
  if (first !== undefined) {
    const subject = others.length === 0 ? `${first.name} is` : `${others.length + 1} programs are`;
    return {
      title: `${subject} partitioned from etcd.`,
      detail: holder?.title ?? "",
      isProblem: true,
    };
  }
  if (holder !== undefined) return holder;
  const detail =
    programs.length === 0
      ? "Take a lock with etcdctl, or connect your own program."
      : "Click a link to partition that program.";
  return { title: "etcd is running.", detail, isProblem: false };
}
