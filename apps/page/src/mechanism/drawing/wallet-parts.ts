import { actsAsLeader, viewNodes } from "../../view/node-view.ts";
import { type DrawingInput, hasEtcd, type Part, type ServiceBox } from "./drawing-input.ts";

/** Describes the shared wallet. Each leader works from its own memory of it, so two can disagree. */
export function viewSharedWallet({ state, isGuessing }: DrawingInput): ServiceBox {
  const owners = viewNodes(state)
    .filter(actsAsLeader)
    .map(({ name }) => name);
  const box = { shows: "wallet", title: "One wallet" };
  if (owners.length === 0) return { ...box, states: ["unused"], text: "not in use" };
  if (owners.length === 1) return { ...box, states: ["owned"], text: `used by ${owners[0]}` };
  if (isGuessing)
    return { ...box, states: ["contested"], text: `${owners.length} leaders`, isProblem: true };
  const entries = owners.map((name) => `${name}'s version`);
  return {
    ...box,
    states: ["contested"],
    text: "one can overwrite another",
    entries,
    isProblem: true,
  };
}

/** Describes a node's claim on the wallet. Undefined unless it acts as the leader. */
export function viewClaim(name: string, input: DrawingInput): Part | undefined {
  const { state, isGuessing } = input;
  const node = viewNodes(state).find((view) => view.name === name);
  if (node === undefined || !actsAsLeader(node)) return undefined;
  // The wallet is stored in etcd.
  const canWrite = hasEtcd(name, input);
  const caption = canWrite ? "can write" : "blocked";
  return {
    shows: `${name}.request`,
    states: [canWrite ? "writing" : "blocked", "claim"],
    text: isGuessing ? "" : caption,
    isProblem: !canWrite || node.appearance === "keyless",
  };
}
