import type { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import type { SimulatedMember } from "../../../packages/etcd/member/src/testing/simulated-member.ts";
import { requireRule } from "./violation.ts";

/** Checks that members with the same applied index have equal stores. */
export class EqualStores {
  readonly #contents = new Map<number, string>();

  /** Throws a Violation. */
  check({ members }: SimulatedCluster): void {
    for (const member of members) {
      if (!member.isRunning) continue;
      const { appliedIndex } = member.disk;
      const content = summarize(member);
      const known = this.#contents.get(appliedIndex);
      if (known === undefined) this.#contents.set(appliedIndex, content);
      requireRule("equal stores", known === undefined || known === content, () => {
        return `${member.id} has ${content} after entry ${appliedIndex}, another member ${known}`;
      });
    }
  }
}

/** Returns a short summary of everything that must be equal. */
function summarize({ core }: SimulatedMember): string {
  const { hash } = core.hashKv(0);
  const leases = core.leases().sort();
  const members = core.members
    .list()
    .map(({ id, name, isLearner }) => `${id} ${name}${isLearner ? "?" : ""}`);
  return `revision ${core.revision}, hash ${hash}, leases ${leases}, members ${members}`;
}
