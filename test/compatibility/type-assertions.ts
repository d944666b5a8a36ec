/**
 * Compile-time assertions for the recorded types in `gen/`. Each type
 * evaluates to a union of messages, which the compiler prints when `None` rejects it.
 */
import type * as cluster from "@leaderlab/cluster";
import type { PlayedPhase } from "@leaderlab/cluster/memory";
import type * as etcd from "@leaderlab/etcd-server";
import type { LeaderProxy } from "@leaderlab/leader-proxy";
import type * as lnd from "@leaderlab/lnd-sim";
import type { Race, RaceCopy } from "@leaderlab/race";

/** Objects that only leaderlab creates. Programs just read them, so they may gain required members. */
type ReturnedTypes =
  | cluster.ActiveFault
  | cluster.BackendLinks
  | cluster.Cluster
  | cluster.ClusterLink
  | cluster.ClusterProcess
  | cluster.Counterparty
  | cluster.EtcdProcess
  | cluster.Peer
  | cluster.ProgramLink
  | cluster.ScenarioOutcome
  | cluster.SimulationResult
  | cluster.TimeControl
  | etcd.ClusterMember
  | etcd.Control
  | etcd.EtcdCluster
  | etcd.EtcdServer
  | etcd.InjectedFault
  | lnd.Lnd
  | lnd.Network
  | lnd.OverrideSettings
  | LeaderProxy
  | PlayedPhase
  | Race
  | RaceCopy;

/** Compiles only if there are no problems. */
export type None<Problems extends never> = Problems;

/** Members that a program could read before and that `Type` no longer has. */
export type LostMembers<
  Type,
  Members extends string,
> = `the member ${Exclude<Members, keyof Type>} was removed`;

/** Values that a union of strings accepted before and no longer does. */
export type LostValues<
  Type,
  Values extends string,
> = `the value ${Exclude<Values, Type>} was removed`;

/**
 * Changes to an object type that break programs. No type may lose a member, and one that programs
 * construct or implement may gain only optional members.
 */
export type Breaks<Type, Required extends string, Optional extends string> =
  | LostMembers<Type, Required | Optional>
  | (true extends IsOneOf<Type, ReturnedTypes>
      ? `the member ${Exclude<Required, RequiredMembers<Type>>} must stay required`
      : `the member ${Exclude<NewRequiredMembers<Type, Required> & string, Required>} must be optional`);

/** Includes `true` if `Type` is identical to a member of the union, and not merely assignable to it. */
type IsOneOf<Type, Union> = Union extends unknown
  ? (<T>() => T extends Type ? 1 : 2) extends <T>() => T extends Union ? 1 : 2
    ? true
    : false
  : never;

/** A union may require more in some alternatives, as long as one accepts the old members alone. */
type NewRequiredMembers<Type, Required extends string> =
  Pick<Type, Required & keyof Type> extends Type ? never : RequiredMembers<Type>;

type RequiredMembers<Type> = {
  [Key in keyof Type]-?: Record<never, never> extends Pick<Type, Key> ? never : Key;
}[keyof Type];
