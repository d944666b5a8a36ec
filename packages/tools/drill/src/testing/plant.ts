import type { DrillReport } from "../model.ts";
import type { FakeDeployment, FakeNode } from "./fake-deployment.ts";

export const listMessages = ({ findings }: DrillReport, status: string) =>
  findings.filter((finding) => finding.status === status).map(({ message }) => message);

/** Freezes the leader, behind a proxy that closes its streams. */
export function useFreeze(lab: FakeDeployment, onResume: (node: FakeNode) => void): void {
  lab.stop = (node) => {
    lab.freeze(node);
    lab.clock.setTimer(3000, () => lab.endStreams(node));
  };
  lab.restore = (node) => {
    node.state = "SERVER_ACTIVE";
    onResume(node);
  };
}

/** Changes a deployment before its drill. */
export type Plant = (lab: FakeDeployment) => unknown;
export const set =
  (number: number, fields: Partial<FakeNode>): Plant =>
  (lab) =>
    Object.assign(lab.node(number), fields);
