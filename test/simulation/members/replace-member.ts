import type { Member } from "../../../packages/etcd/member/src/member/member.ts";
import type { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import type { SimulatedMember } from "../../../packages/etcd/member/src/testing/simulated-member.ts";
import { awaitAnswer } from "./await-answer.ts";

/** The operator's timeout for a membership change. */
const timeoutMs = 5000;

/** The number of attempts to promote a learner, one per second. */
const promotionAttempts = 8;

/**
 * Removes a member, adds a learner and promotes it once it has caught up. Stops at the first
 * rejection.
 */
export async function replaceMember(
  cluster: SimulatedCluster,
  replaced: SimulatedMember,
): Promise<void> {
  const { clock } = cluster;
  const succeeds = async (change: (process: Member) => Promise<void>) => {
    const [leader] = cluster.leaders;
    if (leader === undefined) return false;
    const answer = await awaitAnswer(clock, leader.request(change), timeoutMs);
    return answer !== undefined && "value" in answer;
  };
  if (!(await succeeds(({ changes }) => changes.remove(replaced.id)))) return;
  const learner = cluster.createLearner();
  const isAdded = await succeeds(({ changes }) => changes.add(learner.info));
  if (!isAdded) return;
  learner.start();
  for (let tried = 0; tried < promotionAttempts; tried++) {
    await clock.sleep(1000);
    if (await succeeds(({ changes }) => changes.promote(learner.id))) return;
  }
}
