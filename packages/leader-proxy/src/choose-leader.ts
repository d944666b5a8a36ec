import type { Backend } from "./backend.ts";

/**
 * When a backend began to get traffic, as precisely as the tracker can know: between two observations, counted in the
 * tracker's own sequence.
 */
export interface ActivationWindow {
  /** At this observation the answer was "not yet"; 0: unknown. */
  readonly after: number;
  /** By this observation it was so. */
  readonly by: number;
}

/** The current status of one backend. */
export interface BackendStatus {
  readonly backend: Backend;
  /** Whether it has answered, or failed to, at least once. */
  readonly isHeard: boolean;
  /** Its last state, in words; undefined while it cannot be reached. */
  readonly state: string | undefined;
  /** Undefined when it must not get traffic: it cannot be reached, or it is in another state. */
  readonly activation?: ActivationWindow | undefined;
  /** @deprecated Use `activation`. */
  readonly turn: ActivationWindow | undefined;
}

/** The current knowledge of the election in etcd. */
export interface ElectionView {
  /** Whether etcd answers now: then only its answer counts. */
  readonly isLive: boolean;
  /** Who holds the oldest key; undefined without a key. */
  readonly holder: string | undefined;
  /** The newest election that was observed, and when. */
  readonly newest: { readonly name: string; readonly seen: number } | undefined;
}

/** The leader, if there is one, and why, in words. */
export interface LeaderChoice {
  readonly leader: Backend | undefined;
  readonly why: string;
}

/** An activation window, and the backend that it belongs to. */
export interface BackendActivation {
  readonly name: string;
  readonly activation: ActivationWindow;
}

export interface ChooseLeaderOptions {
  readonly statuses: readonly BackendStatus[];
  /** Undefined: etcd is not watched. */
  readonly election: ElectionView | undefined;
  /** The latest activation that was observed on any backend. */
  readonly newestActivation?: BackendActivation | undefined;
  /** The previous leader. */
  readonly previous: string | undefined;
  /** The state that a backend must be in to get traffic, in words: `SERVER_ACTIVE`. */
  readonly wanted: string;
}

/**
 * Decides where requests go. Never to a backend when a newer election of another one is known:
 *
 * - While etcd answers: only to the holder of the oldest key.
 * - Otherwise: to the backend that certainly became active after all others that serve. A backend that certainly became
 *   active
 *   before another one is excluded, even when that other one can no longer be reached, and so is one that did not
 *   certainly become active after the newest election seen in etcd and is not its holder. A node that was out of reach
 *   may have become active before or after the others: it does not replace the previous leader.
 */
export function chooseLeader(options: ChooseLeaderOptions): LeaderChoice {
  const { statuses, election, wanted } = options;
  if (election?.isLive && election.holder !== undefined) {
    return byElection(election.holder, statuses, wanted);
  }
  const serving = statuses.filter(
    (status): status is Serving =>
      status.activation !== undefined && !isSuperseded(status, status.activation, options),
  );
  if (serving.length === 0) return noneServes(options);
  const last = serving.find(({ backend }) => backend.name === options.previous);
  if (last === undefined) {
    const withoutResponse = statuses.filter(({ isHeard }) => !isHeard);
    if (withoutResponse.length > 0)
      return noLeader(`no response from ${namesOf(withoutResponse)} yet`);
  }
  const newest = serving.find((one) =>
    serving.every((other) => one === other || isAfter(one, other)),
  );
  const sure =
    newest ?? (last && !serving.some((other) => isAfter(other, last)) ? last : undefined);
  if (sure === undefined) {
    return noLeader(`${namesOf(serving)} are ${wanted}, and it is unknown which was elected last`);
  }
  const { backend } = sure;
  const others = statuses.filter(
    ({ activation, backend: other }) => activation && other !== backend,
  );
  if (others.length === 0) return { leader: backend, why: `${backend.name} is ${wanted}` };
  const how = newest === undefined ? "led last" : "turned last";
  const so = `so ${others.length === 1 ? "is" : "are"} ${namesOf(others)}`;
  return { leader: backend, why: `${backend.name} is ${wanted} and ${how}; ${so}` };
}

type Serving = BackendStatus & { readonly activation: ActivationWindow };

function byElection(
  holder: string,
  statuses: readonly BackendStatus[],
  wanted: string,
): LeaderChoice {
  const status = statuses.find(({ backend }) => backend.name === holder);
  if (status === undefined) return noLeader(`${holder} is elected, but is not one of the backends`);
  const { backend, activation, state } = status;
  if (activation === undefined) {
    return noLeader(
      `${holder} is elected and ${state === undefined ? "out of reach" : `still ${state}`}`,
    );
  }
  return { leader: backend, why: `${holder} is elected and ${wanted}` };
}

/** Whether another backend is known to have been elected later. */
function isSuperseded(
  { backend }: BackendStatus,
  activation: ActivationWindow,
  { election, newestActivation }: ChooseLeaderOptions,
): boolean {
  const newest = election?.newest;
  if (newest !== undefined && newest.name !== backend.name && activation.after < newest.seen)
    return true;
  return (
    newestActivation !== undefined &&
    newestActivation.name !== backend.name &&
    activation.by <= newestActivation.activation.after
  );
}

function isAfter(one: Serving, other: Serving): boolean {
  return one.activation.after >= other.activation.by;
}

function noneServes(options: ChooseLeaderOptions): LeaderChoice {
  const { statuses, election, newestActivation, wanted } = options;
  const stale = statuses.filter(({ activation }) => activation !== undefined);
  if (stale.length > 0) {
    const names = stale.map(({ backend }) => backend.name);
    const newer = [election?.newest?.name, newestActivation?.name].find(
      (name) => name !== undefined && !names.includes(name),
    );
    return noLeader(`${namesOf(stale)} is ${wanted}, but ${newer ?? "another"} was elected later`);
  }
  const states = statuses.map(
    ({ backend, state }) => `${backend.name}: ${state ?? "out of reach"}`,
  );
  return noLeader(`no backend is ${wanted} (${states.join(", ")})`);
}

function noLeader(why: string): LeaderChoice {
  return { leader: undefined, why };
}

function namesOf(statuses: readonly BackendStatus[]): string {
  return statuses.map(({ backend }) => backend.name).join(" and ");
}
