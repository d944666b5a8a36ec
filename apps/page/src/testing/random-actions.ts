import assert from "node:assert/strict";
import type { Random } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";
import {
  listAvailableActions,
  listEtcdActions,
  listPostgresButtons,
} from "../available-actions.ts";
import { buildFault, faultTypes, getFaultId, isFaultType, listFaultTargets } from "../faults.ts";
import type { Action } from "../run-link.ts";
import type { DisplayedState } from "../view/node-view.ts";

/** Picks one of the faults or repairs that the page offers in this state. */
export function chooseAction(state: DisplayedState, random: Random): Action {
  const pick = <Item>(items: readonly Item[]) => items[random.nextUint32() % items.length] as Item;
  const buttons = [...state.nodes, ...state.members]
    .flatMap(({ name }) => listAvailableActions(state, name))
    .concat(listEtcdActions(state))
    .concat(listPostgresButtons(state.postgresStatus).filter(({ isDisabled }) => !isDisabled))
    .map(({ action }) => action);
  const verb = pick(faultTypes);
  const faults = listFaultTargets(verb, state).map((on) => ({ verb, on }));
  const repairs = [
    ...buttons.filter((action) => ["start", "resume", "heal"].includes(action.verb)),
    ...state.faults.map(({ id, spec }): Action => ({ verb: "heal", on: getFaultId(spec) ?? id })),
  ];
  return pick(
    pick([buttons, buttons, faults, repairs, repairs].filter(({ length }) => length > 0)),
  );
}

/** Takes an action on a cluster, as the live page does through the API. */
export async function act(cluster: Cluster, { verb, on }: Action): Promise<unknown> {
  if (on === "etcd" && verb === "cut") return cluster.etcd.stop();
  if (on === "etcd" && verb === "heal") return cluster.etcd.start();
  if (verb === "heal") return cluster.faults.find(({ spec }) => getFaultId(spec) === on)?.undo();
  if (isFaultType(verb)) return cluster.fault(buildFault(verb, on) ?? assert.fail());
  assert.ok(verb !== "pay" && verb !== "write");
  return cluster.process(on)[verb]();
}
