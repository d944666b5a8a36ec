import type { FaultSpec } from "@leaderlab/cluster-faults";
import { getFaultId } from "../../src/faults.ts";
import { asButton } from "../ui/button.tsx";

/** What the user can do in a diagram. */
export interface DiagramControls {
  readonly selected?: string | undefined;
  /** Without it, nodes and members are not buttons. */
  readonly onSelect?: ((name: string) => void) | undefined;
  /** Partitions or heals a link. Without it, links are not buttons. */
  readonly onLink?: ((link: string, isPartitioned: boolean) => void) | undefined;
  /** Makes a leader that has lost its key write to the database. */
  readonly onWrite?: ((node: string) => void) | undefined;
}

/** Returns the props of a node's or a member's box. Screen readers skip one that does nothing. */
export function asSelectable(name: string, { selected, onSelect }: DiagramControls) {
  return onSelect ? asButton(() => onSelect(name), name === selected) : { "aria-hidden": true };
}

/** A link that the user can partition or heal. */
export interface LinkControl {
  readonly ends: readonly [from: string, to: string];
  readonly isPartitioned: boolean;
  /** The fault to heal, if it is not named after this link. */
  readonly fault?: FaultSpec | undefined;
}

/** Returns the props that make an element the button of a link, if links are buttons. */
export function asLinkButton(
  { ends, isPartitioned, fault }: LinkControl,
  onLink: DiagramControls["onLink"],
) {
  if (onLink === undefined) return undefined;
  const link = ends.join(":");
  return {
    ...asButton(() => onLink((fault && getFaultId(fault)) ?? link, isPartitioned)),
    "aria-label": `${isPartitioned ? "partitioned: heal" : "Partition"} the link between ${ends.join(" and ")}`,
    "data-link": link,
  };
}
