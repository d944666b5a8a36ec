import type { Clock } from "@leaderlab/clock";
import type { Member } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { after, type Call, type Implementation, implement } from "@leaderlab/rpc";
import { addedMemberId } from "../../common/member-identity.ts";
import { parsePeerUrls } from "../../common/peer-urls.ts";
import type { Store } from "../../storage/store.ts";

/** Returns the client URLs of `member` to report to the client at `peer` (`host:port`). */
export type ClientUrlMapper = (
  member: Pick<Member, "name" | "clientUrls">,
  peer: string,
) => readonly string[];

/** Creates etcd's Cluster service. */
export function createClusterService(
  store: Store,
  clock: Pick<Clock, "unixNow">,
  mapClientUrls: ClientUrlMapper = ({ clientUrls }) => clientUrls,
): Implementation {
  const { consensus, core } = store;
  const memberListResponse = ({ peer }: Call) => ({
    header: store.bareHeader,
    members: core.members
      .list()
      .map((member) => toWireMember({ ...member, clientUrls: mapClientUrls(member, peer) })),
  });
  return implement(etcd.cluster, {
    MemberList: ({ linearizable }, call) =>
      linearizable
        ? after(consensus.confirmRead(), () => memberListResponse(call))
        : memberListResponse(call),
    MemberAdd(request, call) {
      const peerUrls = parsePeerUrls(request.peerURLs);
      const id = addedMemberId(peerUrls, Math.floor(clock.unixNow() / 1000));
      const member = { id, name: "", peerUrls, clientUrls: [], isLearner: request.isLearner };
      return after(consensus.addMember(member, call), () => ({
        ...memberListResponse(call),
        member: toWireMember(member),
      }));
    },
    MemberRemove: ({ ID }, call) =>
      after(consensus.removeMember(BigInt(ID), call), () => memberListResponse(call)),
    MemberUpdate({ ID, peerURLs }, call) {
      // etcd accepts any URLs for the local member, but validates those of other members.
      if (BigInt(ID) !== store.memberId && core.members.get(BigInt(ID))) parsePeerUrls(peerURLs);
      return after(consensus.updateMember(BigInt(ID), peerURLs, call), () =>
        memberListResponse(call),
      );
    },
    MemberPromote: ({ ID }, call) =>
      after(consensus.promoteMember(BigInt(ID), call), () => memberListResponse(call)),
  });
}

function toWireMember(member: Member): etcd.MemberInput {
  return {
    ID: member.id.toString(),
    name: member.name,
    peerURLs: member.peerUrls,
    clientURLs: member.clientUrls,
    isLearner: member.isLearner,
  };
}
