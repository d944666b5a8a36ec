import type { ClusterState } from "@leaderlab/cluster/state";
import { nameOfSpec } from "./faults.ts";
import type { Deed } from "./run-link.ts";
import { cutBetween } from "./view/cut-between.ts";
import { type MemberView, viewMembers } from "./view/member-view.ts";
import { type NodeView, viewNodes } from "./view/node-view.ts";

/** What can be done now to a node or a member of etcd. */
export interface Offer {
  readonly deed: Deed;
  readonly words: string;
  readonly effect: string;
  /** The letter that triggers it. */
  readonly key: string;
}

/** What makes sense to do to a node or a member at a moment. */
export function offersFor(state: ClusterState, name: string): readonly Offer[] {
  const node = viewNodes(state).find((one) => one.name === name);
  if (node !== undefined) return offersForNode(node);
  const member = viewMembers(state).find((one) => one.name === name);
  return member === undefined ? [] : offersForMember(member, state);
}

function offersForNode({ name, look, isCut }: NodeView): readonly Offer[] {
  if (look === "dead")
    return [
      {
        deed: { verb: "start", on: name },
        words: `Start ${name}`,
        effect: "it queues up",
        key: "K",
      },
    ];
  const link = `${name}:etcd`;
  const hasWake = look === "frozen";
  return [
    {
      deed: { verb: "kill", on: name },
      words: `Kill ${name}`,
      effect: "like a power cut",
      key: "K",
    },
    ...(hasWake
      ? []
      : [
          {
            deed: { verb: "stop", on: name },
            words: `Stop ${name}`,
            effect: "resigns first",
            key: "S",
          } as const,
        ]),
    isCut
      ? { deed: { verb: "heal", on: link }, words: "Repair its link to etcd", effect: "", key: "C" }
      : {
          deed: { verb: "cut", on: link },
          words: "Cut it off from etcd",
          effect: "it keeps running",
          key: "C",
        },
    hasWake
      ? {
          deed: { verb: "resume", on: name },
          words: "Wake it up",
          effect: "where it left off",
          key: "F",
        }
      : {
          deed: { verb: "pause", on: name },
          words: "Freeze it",
          effect: "wakes up later",
          key: "F",
        },
  ];
}

function offersForMember(
  { name, look, cutFrom }: MemberView,
  state: ClusterState,
): readonly Offer[] {
  if (look === "dead")
    return [
      {
        deed: { verb: "start", on: name },
        words: `Start ${name}`,
        effect: "it catches up",
        key: "K",
      },
    ];
  const isLeader = look === "leads";
  const [other] = cutFrom;
  const fault = other === undefined ? undefined : cutBetween(state, name, other);
  const healed = fault && nameOfSpec(fault);
  return [
    {
      deed: { verb: "kill", on: name },
      words: `Kill ${name}`,
      effect: isLeader ? "the others vote" : "like a power cut",
      key: "K",
    },
    healed === undefined
      ? {
          deed: { verb: "cut", on: `*:${name}` },
          words: "Cut it off from the others",
          effect: "",
          key: "C",
        }
      : {
          deed: { verb: "heal", on: healed },
          ...(healed.endsWith(`*:${name}`)
            ? { words: `Reconnect ${name}`, effect: "it catches up" }
            : { words: `Reconnect it with ${other}`, effect: "" }),
          key: "C",
        },
    look === "frozen"
      ? {
          deed: { verb: "resume", on: name },
          words: "Wake it up",
          effect: "it catches up",
          key: "F",
        }
      : {
          deed: { verb: "pause", on: name },
          words: "Freeze it",
          effect: "wakes up later",
          key: "F",
        },
  ];
}
