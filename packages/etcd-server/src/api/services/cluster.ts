import type { Clock } from "@leaderlab/clock";
import type { Member } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { after, type Implementation, implement } from "@leaderlab/rpc";
import { addedMemberId } from "../../common/member-identity.ts";
import { parsePeerUrls } from "../../common/peer-urls.ts";
import type { Store } from "../../storage/store.ts";

/** etcd's Cluster service over a store. */
export function createClusterService(store: Store, clock: Pick<Clock, "unixNow">): Implementation {
  const { consensus, core } = store;
  const all = () => ({ header: store.bareHeader, members: core.members.list().map(wireMember) });
  return implement(etcd.cluster, {
    MemberList: ({ linearizable }) => (linearizable ? after(consensus.confirmRead(), all) : all()),
    MemberAdd(request) {
      const peerUrls = parsePeerUrls(request.peerURLs);
      const id = addedMemberId(peerUrls, Math.floor(clock.unixNow() / 1000));
      const member = { id, name: "", peerUrls, clientUrls: [], isLearner: request.isLearner };
      return after(consensus.addMember(member), () => ({ ...all(), member: wireMember(member) }));
    },
    MemberRemove: ({ ID }) => after(consensus.removeMember(BigInt(ID)), all),
    MemberUpdate({ ID, peerURLs }) {
      // etcd accepts anything for its own URLs; for another member invalid ones are an error.
      if (BigInt(ID) !== store.memberId && core.members.get(BigInt(ID))) parsePeerUrls(peerURLs);
      return after(consensus.updateMember(BigInt(ID), peerURLs), all);
    },
    MemberPromote: ({ ID }) => after(consensus.promoteMember(BigInt(ID)), all),
  });
}

function wireMember(member: Member): etcd.MemberInput {
  return {
    ID: member.id.toString(),
    name: member.name,
    peerURLs: member.peerUrls,
    clientURLs: member.clientUrls,
    isLearner: member.isLearner,
  };
}
