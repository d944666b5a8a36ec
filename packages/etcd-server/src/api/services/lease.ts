import type { LeaseTimeToLiveResponse } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { after, answerEach, type Call, type Implementation, implement } from "@leaderlab/rpc";
import { toBytes, toNumber } from "../../common/wire.ts";
import type { Store } from "../../storage/store.ts";

/** etcd's Lease service over a store. */
export function createLeaseService(store: Store): Implementation {
  const { apply, write, core, header, consensus } = store;
  const renewed = ({ ID }: etcd.LeaseKeepAliveRequest, ttlSeconds: number) => ({
    header: header(core.revision),
    ID,
    TTL: ttlSeconds,
  });
  return implement(etcd.lease, {
    LeaseGrant(request, call) {
      const id = BigInt(request.ID) || consensus.drawLeaseId();
      return after(
        write(call, (each) => each.leaseGrant(id, toNumber(request.TTL))),
        (granted) => ({
          header: header(core.revision),
          ID: granted.id.toString(),
          TTL: granted.ttlSeconds,
        }),
      );
    },
    LeaseRevoke: (request, call) =>
      after(
        write(call, (each) => each.leaseRevoke(BigInt(request.ID))),
        () => ({ header: header(core.revision) }),
      ),
    LeaseKeepAlive: consensus.isAlone
      ? answerEach((request, call) =>
          renewed(
            request,
            apply(call, () => core.leaseKeepAlive(BigInt(request.ID))),
          ),
        )
      : (requests, call) => keepAlive(store, requests, call, renewed),
    LeaseTimeToLive(request, call) {
      const id = BigInt(request.ID);
      const respond = (found: LeaseTimeToLiveResponse) => ({
        header: header(core.revision),
        ID: found.id.toString(),
        TTL: found.ttlSeconds,
        grantedTTL: found.grantedTtlSeconds,
        keys: found.keys.map(toBytes),
      });
      if (consensus.isAlone) {
        return respond(apply(call, () => core.leaseTimeToLive(id, request.keys)));
      }
      apply(call, ({ access }) => {
        access.requireLogin();
        if (request.keys) access.requireReadLease(id);
      });
      return after(consensus.leaseTimeToLive(id, request.keys), respond);
    },
    LeaseLeases(_request, call) {
      const ids = apply(call, () => core.leases());
      return { header: header(core.revision), leases: ids.map((id) => ({ ID: id.toString() })) };
    },
  });
}

/** One renewal at a time, as each may have to ask the leader. */
async function* keepAlive<T>(
  { apply, consensus }: Store,
  requests: AsyncIterable<etcd.LeaseKeepAliveRequest>,
  call: Call,
  respond: (request: etcd.LeaseKeepAliveRequest, ttlSeconds: number) => T,
): AsyncGenerator<T> {
  for await (const request of requests) {
    const id = BigInt(request.ID);
    apply(call, ({ access }) => {
      access.requireLogin();
      access.requireWriteLease(id);
    });
    yield respond(request, await consensus.renewLease(id));
  }
}
