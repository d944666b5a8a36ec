import {
  type ClusterState,
  findPartition,
  isPartitioned,
  type MemberView,
  viewMembers,
} from "@leaderlab/cluster-core/state";
import { getFaultId } from "./faults.ts";
import type { Action } from "./run-link.ts";
import {
  type DisplayedState,
  type NodeView,
  type PostgresStatus,
  viewNodes,
} from "./view/node-view.ts";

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
  const start = listStartActions(state).find(({ action }) => action.on === name);
  return start ? [start] : listFaultButtons(state, name).filter(({ isDisabled }) => !isDisabled);
}

/** An action with a fixed place in the panel, which it keeps while it does not apply. */
export interface FaultButton extends AvailableAction {
  readonly isDisabled?: boolean;
}

/** Returns the buttons for a node, member or program. Their number is the same in every state. */
export function listFaultButtons(state: DisplayedState, name: string): readonly FaultButton[] {
  if (state.programs?.includes(name)) return [linkAction(name, isPartitioned(state, name))];
  const node = viewNodes(state).find((view) => view.name === name);
  const member = viewMembers(state).find((view) => view.name === name);
  const buttons = node ? nodeActions(node, state) : member ? memberActions(member, state) : [];
  const isDead = (node ?? member)?.appearance === "dead";
  return isDead ? buttons.map((button) => ({ ...button, isDisabled: true })) : buttons;
}

/** Returns an action for each node and member that is down. */
export function listStartActions(state: DisplayedState): readonly AvailableAction[] {
  const start = (views: readonly (NodeView | MemberView)[], effect: string) =>
    views
      .filter(({ appearance }) => appearance === "dead")
      .map(
        ({ name }): AvailableAction => ({
          action: { verb: "start", on: name },
          caption: `Start ${name}`,
          effect,
          key: "K",
        }),
      );
  return [
    ...start(viewNodes(state), state.isStandalone ? "" : "joins the queue"),
    ...start(viewMembers(state), "catches up"),
  ];
}

/** Returns an action for each node and member that is frozen. */
export function listResumeActions({ nodes, members }: DisplayedState): readonly AvailableAction[] {
  return [...nodes, ...members]
    .filter(({ isPaused }) => isPaused)
    .map(({ name }) => ({
      action: { verb: "resume", on: name },
      caption: `Unfreeze ${name}`,
      effect: "like SIGCONT",
      key: "F",
    }));
}

/** Returns the buttons that stop, start, freeze and unfreeze a live lab's own Postgres. */
export function listPostgresButtons(
  postgresStatus: PostgresStatus | null | undefined,
): readonly FaultButton[] {
  if (!postgresStatus || postgresStatus === "external") return [];
  const button = (verb: Action["verb"], caption: string, effect = "") => ({
    action: { verb, on: "postgres" },
    caption: `${caption} Postgres`,
    effect,
    key: "",
  });
  const isStopped = postgresStatus === "stopped";
  return [
    isStopped ? button("start", "Start") : button("stop", "Stop", "calls fail"),
    postgresStatus === "paused"
      ? button("resume", "Unfreeze")
      : { ...button("pause", "Freeze", "calls hang"), isDisabled: isStopped },
  ];
}

/**
 * Returns what each key does. A key undoes its fault, wherever the lead has gone since, unless the
 * user has chosen the selected node, which is then the one that they mean.
 */
export function listShortcuts(
  state: DisplayedState,
  selected: string,
  isChosen: boolean,
): readonly AvailableAction[] {
  const others = isChosen ? [] : state.nodes.map(({ name }) => name);
  const actions = [
    ...listUndoActions(state, selected),
    ...others.flatMap((name) => listUndoActions(state, name)),
    ...listAvailableActions(state, selected),
    ...listEtcdActions(state),
  ];
  return actions.filter(({ key }, index) => actions.findIndex((a) => a.key === key) === index);
}

/** Returns the actions that undo a node's faults, each with the key that causes that fault. */
function listUndoActions(state: DisplayedState, name: string): readonly AvailableAction[] {
  const status = state.nodes.find((node) => node.name === name)?.status;
  return listAvailableActions(state, name).flatMap((available) => {
    const { verb } = available.action;
    if (verb === "start" && status === "stopped") return { ...available, key: "S" };
    const isUndo = verb === "start" ? status === "killed" : verb === "resume" || verb === "heal";
    return isUndo ? available : [];
  });
}

/** Whether an action brings a process back. */
export function isRepair({ verb }: Action): boolean {
  return verb === "resume" || verb === "start";
}

/** Returns the key that takes an action, or an empty string. */
export function findShortcut(shortcuts: readonly AvailableAction[], { verb, on }: Action): string {
  return shortcuts.find(({ action }) => action.verb === verb && action.on === on)?.key ?? "";
}

/** Returns the action that stops or starts etcd as a whole, if the lab has one. */
export function listEtcdActions(state: DisplayedState): readonly AvailableAction[] {
  if (state.isStandalone) return [];
  // Members that were killed one by one leave no fault to undo.
  const hasFault = state.faults.some(({ spec }) => spec.kind === "etcdDown" && !spec.member);
  const startVerb = state.members.length > 0 && !hasFault ? "start" : "heal";
  const [verb, caption, effect] = state.isEtcdRunning
    ? (["cut", "Stop etcd", "leases can't be renewed"] as const)
    : ([startVerb, "Start etcd", ""] as const);
  return [{ action: { verb, on: "etcd" }, caption, effect, key: "E" }];
}

/** Only a leader resigns, and a fault may keep its request from succeeding. */
function describeStop(
  { appearance, queuePosition }: NodeView,
  { faults, safeguards }: DisplayedState,
): string {
  if (safeguards?.handover) return "a planned stop";
  if (appearance === "waits") return "its key stays in line";
  const canResign = appearance === "leads" && queuePosition > 0 && faults.length === 0;
  return canResign ? "resigns first" : "like SIGTERM";
}

function nodeActions(node: NodeView, state: DisplayedState): readonly FaultButton[] {
  const { name, appearance, isPartitioned } = node;
  const isStopping = state.nodes.some((each) => each.name === name && each.status === "stopping");
  const isFrozen = appearance === "frozen";
  return [
    {
      action: { verb: "kill", on: name },
      caption: `Kill ${name}`,
      effect: "like a crash",
      key: "K",
    },
    {
      action: { verb: "stop", on: name },
      caption: `Stop ${name}`,
      effect: describeStop(node, state),
      key: "S",
      ...((isFrozen || isStopping) && { isDisabled: true }),
    },
    ...(state.isStandalone ? [] : [linkAction(name, isPartitioned)]),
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
  const isLeader = appearance === "leads";
  const [partitionedPeer] = partitionedFrom;
  const fault =
    partitionedPeer === undefined ? undefined : findPartition(state, name, partitionedPeer);
  const faultId = fault && getFaultId(fault);
  return [
    {
      action: { verb: "kill", on: name },
      caption: `Kill ${name}`,
      effect: isLeader ? "forces an election" : "like a crash",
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
