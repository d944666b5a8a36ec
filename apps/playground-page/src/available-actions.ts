import type { ClusterState } from "@leaderlab/cluster/state";
import { getFaultId } from "./faults.ts";
import type { Action } from "./run-link.ts";
import { findPartition } from "./view/find-partition.ts";
import { type MemberView, viewMembers } from "./view/member-view.ts";
import { type NodeView, viewNodes } from "./view/node-view.ts";

/** An action that can currently be taken on a node or an etcd member. */
export interface AvailableAction {
  readonly action: Action;
  readonly caption: string;
  readonly effect: string;
  /** Its keyboard shortcut. */
  readonly key: string;
}

/** Returns the actions available for a node or member in this state. */
export function listAvailableActions(
  state: ClusterState,
  name: string,
): readonly AvailableAction[] {
  const node = viewNodes(state).find((view) => view.name === name);
  if (node !== undefined) return nodeActions(node);
  const member = viewMembers(state).find((view) => view.name === name);
  return member === undefined ? [] : memberActions(member, state);
}

function nodeActions({ name, appearance, isPartitioned }: NodeView): readonly AvailableAction[] {
  if (appearance === "dead")
    return [
      {
        action: { verb: "start", on: name },
        caption: `Start ${name}`,
        effect: "it queues up",
        key: "K",
      },
    ];
  const link = `${name}:etcd`;
  const isFrozen = appearance === "frozen";
  return [
    {
      action: { verb: "kill", on: name },
      caption: `Kill ${name}`,
      effect: "like a power cut",
      key: "K",
    },
    ...(isFrozen
      ? []
      : [
          {
            action: { verb: "stop", on: name },
            caption: `Stop ${name}`,
            effect: "resigns first",
            key: "S",
          } as const,
        ]),
    isPartitioned
      ? {
          action: { verb: "heal", on: link },
          caption: "Repair its link to etcd",
          effect: "",
          key: "C",
        }
      : {
          action: { verb: "cut", on: link },
          caption: "Cut it off from etcd",
          effect: "it keeps running",
          key: "C",
        },
    isFrozen
      ? {
          action: { verb: "resume", on: name },
          caption: "Wake it up",
          effect: "where it left off",
          key: "F",
        }
      : {
          action: { verb: "pause", on: name },
          caption: "Freeze it",
          effect: "wakes up later",
          key: "F",
        },
  ];
}

function memberActions(
  { name, appearance, partitionedFrom }: MemberView,
  state: ClusterState,
): readonly AvailableAction[] {
  if (appearance === "dead")
    return [
      {
        action: { verb: "start", on: name },
        caption: `Start ${name}`,
        effect: "it catches up",
        key: "K",
      },
    ];
  const isLeader = appearance === "leads";
  const [partitionedPeer] = partitionedFrom;
  const fault =
    partitionedPeer === undefined ? undefined : findPartition(state, name, partitionedPeer);
  const faultId = fault && getFaultId(fault);
  return [
    {
      action: { verb: "kill", on: name },
      caption: `Kill ${name}`,
      effect: isLeader ? "the others vote" : "like a power cut",
      key: "K",
    },
    faultId === undefined
      ? {
          action: { verb: "cut", on: `*:${name}` },
          caption: "Cut it off from the others",
          effect: "",
          key: "C",
        }
      : {
          action: { verb: "heal", on: faultId },
          ...(faultId.endsWith(`*:${name}`)
            ? { caption: `Reconnect ${name}`, effect: "it catches up" }
            : { caption: `Reconnect it with ${partitionedPeer}`, effect: "" }),
          key: "C",
        },
    appearance === "frozen"
      ? {
          action: { verb: "resume", on: name },
          caption: "Wake it up",
          effect: "it catches up",
          key: "F",
        }
      : {
          action: { verb: "pause", on: name },
          caption: "Freeze it",
          effect: "wakes up later",
          key: "F",
        },
  ];
}
