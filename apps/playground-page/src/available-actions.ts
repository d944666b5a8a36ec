import type { ClusterState } from "@leaderlab/cluster/state";
import { getFaultId } from "./faults.ts";
import type { Action } from "./run-link.ts";
import { findPartition } from "./view/find-partition.ts";
import { type MemberView, viewMembers } from "./view/member-view.ts";
import { type DisplayedState, isPartitioned, type NodeView, viewNodes } from "./view/node-view.ts";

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
  state: DisplayedState,
  name: string,
): readonly AvailableAction[] {
  const node = viewNodes(state).find((view) => view.name === name);
  if (node !== undefined) return nodeActions(node, state);
  if (state.programs?.includes(name)) return [linkAction(name, isPartitioned(state, name))];
  const member = viewMembers(state).find((view) => view.name === name);
  return member === undefined ? [] : memberActions(member, state);
}

function nodeActions(
  { name, appearance, isPartitioned }: NodeView,
  { isStandalone }: DisplayedState,
): readonly AvailableAction[] {
  if (appearance === "dead")
    return [
      {
        action: { verb: "start", on: name },
        caption: `Start ${name}`,
        effect: isStandalone ? "" : "joins the queue",
        key: "K",
      },
    ];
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
            effect: isStandalone ? "like SIGTERM" : "resigns first",
            key: "S",
          } as const,
        ]),
    ...(isStandalone ? [] : [linkAction(name, isPartitioned)]),
    isFrozen
      ? {
          action: { verb: "resume", on: name },
          caption: "Unfreeze",
          effect: "like SIGCONT",
          key: "F",
        }
      : {
          action: { verb: "pause", on: name },
          caption: "Freeze",
          effect: "like SIGSTOP",
          key: "F",
        },
  ];
}

function linkAction(name: string, isCut: boolean): AvailableAction {
  const on = `${name}:etcd`;
  return isCut
    ? { action: { verb: "heal", on }, caption: "Heal the partition", effect: "", key: "C" }
    : {
        action: { verb: "cut", on },
        caption: "Partition from etcd",
        effect: "keeps running",
        key: "C",
      };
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
        effect: "catches up",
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
      effect: isLeader ? "forces an election" : "like a power cut",
      key: "K",
    },
    faultId === undefined
      ? {
          action: { verb: "cut", on: `*:${name}` },
          caption: "Partition from its peers",
          effect: "",
          key: "C",
        }
      : {
          action: { verb: "heal", on: faultId },
          ...(faultId.endsWith(`*:${name}`)
            ? { caption: `Reconnect ${name}`, effect: "catches up" }
            : { caption: `Reconnect to ${partitionedPeer}`, effect: "" }),
          key: "C",
        },
    appearance === "frozen"
      ? {
          action: { verb: "resume", on: name },
          caption: "Unfreeze",
          effect: "catches up",
          key: "F",
        }
      : {
          action: { verb: "pause", on: name },
          caption: "Freeze",
          effect: "like SIGSTOP",
          key: "F",
        },
  ];
}
