import { type Etcd, EtcdError, type LeaseTimeToLiveResponse } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { after, answerEach, type Call, type Implementation, implement } from "@leaderlab/rpc";
import { toBytes, toNumber } from "../../common/wire.ts";
import type { Store } from "../../storage/store.ts";

// These helpers create the raft entries' closures outside the handlers, so that the raft log does
// not keep the calls alive.
const applyGrant = (id: bigint, ttlSeconds: number) => (core: Etcd) =>
  core.leaseGrant(id, ttlSeconds);
const applyRevoke = (id: bigint) => (core: Etcd) => core.leaseRevoke(id, "client");

/** Creates etcd's Lease service. */
export function createLeaseService(store: Store): Implementation {
  const { apply, authorize, write, core, header, consensus } = store;
  const keepAliveResponse = ({ ID }: etcd.LeaseKeepAliveRequest, ttlSeconds: number) => ({
    header: header(core.revision),
    ID,
    TTL: ttlSeconds,
  });
  return implement(etcd.lease, {
    LeaseGrant(request, call) {
      const noSpace = consensus.admitWrite({ kind: "leaseGrant" });
      if (noSpace !== undefined) return noSpace;
      authorize(call, (access) => access.requireLogin());
      const id = BigInt(request.ID) || consensus.nextLeaseId();
      return after(write(call, applyGrant(id, toNumber(request.TTL))), (granted) => ({
        header: header(core.revision),
        ID: granted.id.toString(),
        TTL: granted.ttlSeconds,
      }));
    },
    LeaseRevoke(request, call) {
      authorize(call, (access) => access.requireLogin());
      return after(write(call, applyRevoke(BigInt(request.ID))), () => ({
        header: header(core.revision),
      }));
    },
    LeaseKeepAlive: consensus.isStandalone
      ? answerEach((request, call) =>
          keepAliveResponse(
            request,
            apply(call, () => core.leaseKeepAlive(BigInt(request.ID))),
          ),
        )
      : (requests, call) => keepAlive(store, requests, call, keepAliveResponse),
    LeaseTimeToLive(request, call) {
      const id = BigInt(request.ID);
      const respond = (result: LeaseTimeToLiveResponse) => ({
        header: header(core.revision),
        ID: result.id.toString(),
        TTL: result.ttlSeconds,
        grantedTTL: result.grantedTtlSeconds,
        keys: result.keys.map(toBytes),
      });
      if (consensus.isStandalone) {
        return respond(apply(call, () => core.leaseTimeToLive(id, request.keys)));
      }
      const authRevision = core.auth.revision;
      authorize(call, (access) => {
        access.requireLogin();
        if (request.keys) access.requireReadLease(id);
      });
      return after(consensus.leaseTimeToLive(id, request.keys, call), (result) => {
        // Permissions may have changed while the request was forwarded to the leader.
        const isOutdated = core.auth.isEnabled && core.auth.revision !== authRevision;
        if (request.keys && isOutdated) throw new EtcdError("authRevisionOld");
        return respond(result);
      });
    },
    LeaseLeases(_request, call) {
      const ids = apply(call, () => core.leases());
      return { header: header(core.revision), leases: ids.map((id) => ({ ID: id.toString() })) };
    },
  });
}

/** Serves a keep-alive stream on a cluster member. Like etcd, it renews one lease at a time. */
async function* keepAlive<T>(
  { authorize, consensus }: Store,
  requests: AsyncIterable<etcd.LeaseKeepAliveRequest>,
  call: Call,
  respond: (request: etcd.LeaseKeepAliveRequest, ttlSeconds: number) => T,
): AsyncGenerator<T> {
  for await (const request of requests) {
    const id = BigInt(request.ID);
    authorize(call, (access) => {
      access.requireLogin();
      access.requireWriteLease(id);
    });
    yield respond(request, await consensus.renewLease(id, call));
  }
}
