import { type EventBody, StateHistory } from "@leaderlab/cluster-core/state";
import { selectParts } from "../mechanism/drawing/select-parts.ts";
import { type LndDrawing, viewDrawing } from "../mechanism/drawing/view-drawing.ts";
import { basicsDowntimeSeconds, basicsTtlSeconds } from "./basics.ts";

// A node's lease has the node's name as its ID.
const joins = (node: string): EventBody[] => [
  { kind: "nodeStarted", node },
  { kind: "campaigning", node, lease: node },
];
const leads = (node: string): EventBody[] => [
  { kind: "elected", node, lease: node },
  { kind: "state", node, state: "SERVER_ACTIVE" },
];

/** What each step of lesson 0 adds to the run and to the drawing. */
const additions: readonly { readonly events: EventBody[]; readonly parts: string[] }[] = [
  {
    events: [
      { kind: "etcdStarted", endpoint: "" },
      { kind: "state", node: "lnd-1", state: "SERVER_ACTIVE" },
    ],
    parts: ["proxy", "lnd-1", "database"],
  },
  { events: [...joins("lnd-1"), ...leads("lnd-1"), ...joins("lnd-2")], parts: ["lnd-2.wallet"] },
  { events: [], parts: ["lnd-1.key"] },
  { events: [{ kind: "killed", node: "lnd-1" }], parts: [] },
];
const failover: EventBody[] = [
  { kind: "leaseExpired", node: "lnd-1", lease: "lnd-1" },
  ...leads("lnd-2"),
];

/** Draws a step of lesson 0. `downSeconds` is the time since the crash, from the fourth step on. */
export function viewBasics(step: number, downSeconds: number): LndDrawing {
  const added = additions.slice(0, step + 1);
  const events = added
    .flatMap((addition) => addition.events)
    .concat(downSeconds >= basicsDowntimeSeconds ? failover : [])
    .map((event, index) => ({ ...event, seq: index + 1, atMs: 0, unixMs: 0 }));
  const expiries = new Map([["lnd-1", basicsDowntimeSeconds * 1000]]);
  return viewDrawing({
    events,
    state: { ...new StateHistory(events).last, isStandalone: step === 0 },
    shown: selectParts(added.flatMap(({ parts }) => parts)),
    labels: { clients: "Customers" },
    leases: { ttlMs: basicsTtlSeconds * 1000, expiries },
    mechanism: undefined,
    atMs: downSeconds * 1000,
    zeroMs: 0,
    isGuessing: false,
  });
}
