import type { LabWaits } from "../nodes/lab-waits.ts";
import type { LabPoints } from "../points/lab-points.ts";
import type { HappyPathDeps } from "./happy-path.ts";
import type { NodeBooks } from "./node-books.ts";

/** What a sweep needs from the lab. */
export interface SweepDeps extends HappyPathDeps {
  readonly points: HappyPathDeps["points"] & Pick<LabPoints, "status" | "onChainSendCount">;
  readonly books: Pick<NodeBooks, keyof NodeBooks>;
  readonly waits: Pick<LabWaits, "poll">;
  /** Called with the name of each fault that has gone wrong, before the next run. */
  onFailure?(fault: string): void;
}

/** Returns a function that counts the node's payments and on-chain sends from now on. */
export function countSpends({ books, points }: SweepDeps): ReturnType<NodeBooks["countPayments"]> {
  const [countPayments, sendCount] = [books.countPayments(), points.onChainSendCount];
  return () => {
    const { attempted, succeeded } = countPayments();
    const sent = points.onChainSendCount - sendCount;
    return { attempted: attempted + sent, succeeded: succeeded + sent };
  };
}
