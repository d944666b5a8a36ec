import type { Backend } from "./backend.ts";

/** The interval in which a backend became ready for traffic, on the tracker's logical clock. */
export interface ActivationWindow {
  /** The logical time at which the backend was last seen not ready, or 0 if it never was. */
  readonly after: number;
  /** The logical time at which the backend was seen ready. */
  readonly by: number;
}

/** The current status of one backend. */
export interface BackendStatus {
  readonly backend: Backend;
  /** Whether the first health check has completed, successfully or not. */
  readonly isHeard: boolean;
  /** The name of its last state, or undefined while it is unreachable. */
  readonly state: string | undefined;
  /** When it became ready for traffic. Undefined while it is unreachable or not ready. */
  readonly activation: ActivationWindow | undefined;
}

/** The proxy's view of the election in etcd. */
export interface ElectionView {
  /** The election's prefix, including the namespace. Undefined until it has been found. */
  readonly prefix: string | undefined;
  /** Why the election has not been found. Until it has, no backend receives traffic. */
  readonly problem: string | undefined;
  /** The `cluster.id` in each of the election's keys, as last seen. */
  readonly contenders: readonly string[];
  /** Whether etcd is responding. While it is, `holder` overrides the backends' states. */
  readonly isLive: boolean;
  /** The holder of the oldest election key, if there is one. */
  readonly holder: string | undefined;
  /**
   * The winner of the most recent election, and the logical time at which it was observed. The name
   * is undefined if the election had no keys.
   */
  readonly newest: { readonly name: string | undefined; readonly seen: number } | undefined;
}

/** The chosen leader, if any, with a human-readable reason. */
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
  /** Undefined if etcd is not watched. */
  readonly election: ElectionView | undefined;
  /** The only backend that a fenced database serves. No other one is chosen. Default: unknown. */
  readonly fenceHolder?: string | undefined;
  /** The latest activation that was observed on any backend. */
  readonly newestActivation?: BackendActivation | undefined;
  /** The previous leader. */
  readonly previous: string | undefined;
  /** A description of the state required for traffic, such as `SERVER_ACTIVE`. */
  readonly requiredState: string;
}

/**
 * Chooses the backend that receives traffic. A backend that is known to have been superseded is
 * never chosen.
 *
 * If etcd is watched, no backend qualifies until the election has been found. While etcd responds,
 * only the holder of the oldest key does. Without etcd, or during its outage, the leader is the
 * ready backend that provably became active after all other ready backends, with these rules:
 * - A backend is excluded if another became active after it, even if that one is now unreachable.
 * - A backend other than the last winner seen in etcd must have become active after that election.
 * - If the order is unknown, for example after a reconnect, the previous leader stays.
 */
export function chooseLeader(options: ChooseLeaderOptions): LeaderChoice {
  const { statuses, election, requiredState } = options;
  if (election?.problem !== undefined) return noLeader(election.problem);
  if (election?.isLive) return chooseByElection(election.holder, statuses, requiredState);
  const holder = statuses.find(({ backend }) => backend.name === options.fenceHolder);
  if (holder !== undefined) {
    const why = `${holder.backend.name} holds the fence and is ${holder.state ?? "unreachable"}`;
    return { leader: holder.activation && holder.backend, why };
  }
  const serving = statuses.filter(
    (status): status is ServingStatus =>
      status.activation !== undefined && !isSuperseded(status, status.activation, options),
  );
  if (serving.length === 0) return explainNoLeader(options);
  const incumbent = serving.find(({ backend }) => backend.name === options.previous);
  if (incumbent === undefined) {
    const pending = statuses.filter(({ isHeard }) => !isHeard);
    if (pending.length > 0) return noLeader(`no response from ${joinNames(pending)} yet`);
  }
  const newest = serving.find((candidate) =>
    serving.every((other) => candidate === other || isAfter(candidate, other)),
  );
  const chosen =
    newest ??
    (incumbent && !serving.some((other) => isAfter(other, incumbent)) ? incumbent : undefined);
  if (chosen === undefined) {
    return noLeader(
      `${joinNames(serving)} are ${requiredState}, and it is unknown which was elected last`,
    );
  }
  const { backend } = chosen;
  const others = statuses.filter(
    ({ activation, backend: other }) => activation && other !== backend,
  );
  if (others.length === 0) return { leader: backend, why: `${backend.name} is ${requiredState}` };
  const reason = newest === undefined ? "was the previous leader" : "became active last";
  const alsoReady = `so ${others.length === 1 ? "is" : "are"} ${joinNames(others)}`;
  return {
    leader: backend,
    why: `${backend.name} is ${requiredState} and ${reason}; ${alsoReady}`,
  };
}

type ServingStatus = BackendStatus & { readonly activation: ActivationWindow };

function chooseByElection(
  holder: string | undefined,
  statuses: readonly BackendStatus[],
  requiredState: string,
): LeaderChoice {
  if (holder === undefined) return noLeader("no node has an election key");
  const status = statuses.find(({ backend }) => backend.name === holder);
  if (status === undefined) return noLeader(`${holder} is elected, but is not one of the backends`);
  const { backend, activation, state } = status;
  if (activation === undefined) {
    return noLeader(
      `${holder} is elected and ${state === undefined ? "unreachable" : `still ${state}`}`,
    );
  }
  return { leader: backend, why: `${holder} is elected and ${requiredState}` };
}

/**
 * Whether another backend may have been elected later, according to etcd or to activation order.
 */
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

function isAfter(candidate: ServingStatus, other: ServingStatus): boolean {
  return candidate.activation.after >= other.activation.by;
}

function explainNoLeader(options: ChooseLeaderOptions): LeaderChoice {
  const { statuses, election, newestActivation, requiredState } = options;
  const stale = statuses.filter(({ activation }) => activation !== undefined);
  if (stale.length > 0) {
    const names = stale.map(({ backend }) => backend.name);
    const newer = [election?.newest?.name, newestActivation?.name].find(
      (name) => name !== undefined && !names.includes(name),
    );
    const reason = newer === undefined ? "has lost the election" : `${newer} was elected later`;
    return noLeader(`${joinNames(stale)} is ${requiredState}, but ${reason}`);
  }
  const states = statuses.map(({ backend, state }) => `${backend.name}: ${state ?? "unreachable"}`);
  return noLeader(`no backend is ${requiredState} (${states.join(", ")})`);
}

function noLeader(why: string): LeaderChoice {
  return { leader: undefined, why };
}

function joinNames(statuses: readonly BackendStatus[]): string {
  return statuses.map(({ backend }) => backend.name).join(" and ");
}
