import type { WithDurations } from "@leaderlab/options";
import type { z } from "zod";
import type { ActiveFault, InjectOptions } from "./active-fault.ts";
import { formatLinkName } from "./common/link-name.ts";
import {
  type FaultName,
  type FaultSpec,
  faultKinds,
  faultNames,
  preferredFaultName,
} from "./fault-table.ts";

type SpecForKind<Name extends FaultName> = z.infer<(typeof faultKinds)[Name]["schema"]>;

/** The kinds of faults that affect links. */
export type LinkFaultName = {
  [Name in FaultName]: SpecForKind<Name> extends { link: string } ? Name : never;
}[FaultName];

/** The fields of a link fault, without `kind` and `link`. */
export type LinkFaultFields<Name extends LinkFaultName> = Omit<SpecForKind<Name>, "kind" | "link">;

/**
 * Injects one kind of fault on the link. The argument is optional if the kind has no required
 * fields. Rejects like `Cluster.fault`.
 */
export type InjectLinkFault<Name extends LinkFaultName> =
  Record<never, never> extends LinkFaultFields<Name>
    ? (
        fields?: WithDurations<LinkFaultFields<Name>>,
        options?: WithDurations<InjectOptions>,
      ) => Promise<ActiveFault>
    : (
        fields: WithDurations<LinkFaultFields<Name>>,
        options?: WithDurations<InjectOptions>,
      ) => Promise<ActiveFault>;

/**
 * A link of a cluster, with a method for each kind of link fault.
 *
 * @example
 * // Short for cluster.fault({ kind: "partition", link: "lnd-1:etcd" })
 * await using partition = await cluster.link("lnd-1", "etcd").partition();
 */
export type ClusterLink = {
  readonly [Name in Exclude<LinkFaultName, "blackhole">]: InjectLinkFault<Name>;
} & {
  /** The link's name, such as `lnd-1:etcd`. */
  readonly name: string;
  /** Silently stops delivering data. Connections stay open. Timelines call this `blackhole`. */
  readonly partition: InjectLinkFault<"blackhole">;
};

/**
 * Creates the shorthand for a link. The link's existence is not checked until a fault is injected.
 */
export function createLinkShorthand(
  from: string,
  to: string,
  inject: (spec: FaultSpec, options?: InjectOptions) => Promise<ActiveFault>,
): ClusterLink {
  const name = formatLinkName({ from, to });
  const createInjector =
    (kind: FaultName) => (fields: object | undefined, options?: InjectOptions) =>
      inject({ ...fields, kind, link: name } as FaultSpec, options);
  const kinds = faultNames.filter((kind) => faultKinds[kind].on === "link");
  const methods = Object.fromEntries(
    kinds.map((kind) => [preferredFaultName(kind), createInjector(kind)]),
  );
  return { ...methods, name } as ClusterLink;
}
