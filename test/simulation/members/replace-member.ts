import type { Member } from "../../../packages/etcd-member/src/index.ts";
import type { SimulatedCluster } from "../../../packages/etcd-member/src/testing/simulated-cluster.ts";
import type { SimulatedMember } from "../../../packages/etcd-member/src/testing/simulated-member.ts";
import { answerWithin } from "./patience.ts";

/** How long an operator waits for a change of the members. */
const patienceMs = 5000;

/** How often a learner is tried to be promoted, once a second. */
const promotions = 8;

/** Removes a member, and adds a learner that is promoted when it has the log. Stops when etcd refuses. */
export async function replaceMember(
  cluster: SimulatedCluster,
  replaced: SimulatedMember,
): Promise<void> {
  const { clock } = cluster;
  const isDone = async (question: (process: Member) => Promise<void>) => {
    const [leader] = cluster.leaders;
    if (leader === undefined) return false;
    const answer = await answerWithin(clock, leader.request(question), patienceMs);
    return answer !== undefined && "value" in answer;
  };
  if (!(await isDone(({ changes }) => changes.remove(replaced.id)))) return;
  const learner = cluster.createLearner();
  const isAdded = await isDone(({ changes }) => changes.add(learner.facts));
  if (!isAdded) return;
  learner.start();
  for (let tried = 0; tried < promotions; tried++) {
    await clock.sleep(1000);
    if (await isDone(({ changes }) => changes.promote(learner.id))) return;
  }
}
