import type { Clock } from "@leaderlab/clock";
import { EtcdError } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import type { Bidi, Call, Endpoint, Implementation, Unary } from "@leaderlab/rpc";
import type { Consensus } from "../../storage/consensus.ts";
import { withSignal } from "./with-signal.ts";

/** A stream that needs a leader ends at the third look in a row without one. Mirrors: v3rpc monitorLeader. */
const looks = 3;
const lookMs = 1000;

/**
 * Refuses what a member cannot answer: nearly everything on a learner, and without a leader each call whose client asks
 * for one with the metadata `hasleader`. Such a stream ends when its member has had no leader for two to three seconds.
 *
 * Mirrors: etcd server/etcdserver/api/v3rpc/interceptor.go.
 */
export function withLeaderRules(
  implementations: readonly Implementation[],
  consensus: Consensus,
  clock: Clock,
): readonly Implementation[] {
  if (consensus.isAlone) return implementations;
  const ruled = (endpoint: Endpoint): Endpoint => {
    const { method, handler } = endpoint;
    if (handler === undefined) return endpoint;
    const require = (call: Call, request?: unknown) => {
      const { isLearner, leaderId } = consensus.position;
      if (isLearner && !isForLearners(method.path, request)) throw new EtcdError("notForLearner");
      if (leaderId === 0n && needsLeader(call)) throw new EtcdError("noLeader");
    };
    if (method.kind === "unary") {
      const answer = handler as Unary<object, object>;
      const checked: Unary<object, object> = (request, call) => {
        require(call, request);
        return answer(request, call);
      };
      return { ...endpoint, handler: checked as never };
    }
    const stream = handler as Bidi<object, object>;
    const checked: Bidi<object, object> = (requests, call) => {
      require(call);
      return needsLeader(call) ? whileLed(stream, requests, call) : stream(requests, call);
    };
    return { ...endpoint, handler: checked as never };
  };
  /** Passes a stream on for as long as there is a leader. */
  async function* whileLed(
    stream: Bidi<object, object>,
    requests: AsyncIterable<object>,
    call: Call,
  ): AsyncGenerator<object> {
    const ending = new AbortController();
    const signal = AbortSignal.any([call.signal, ending.signal]);
    const lost = untilLost(consensus, clock, signal);
    const responses = stream(requests, withSignal(call, signal))[Symbol.asyncIterator]();
    try {
      for (;;) {
        const next = await Promise.race([responses.next(), lost]);
        if (next.done === true) return;
        yield next.value;
      }
    } finally {
      ending.abort();
    }
  }
  return implementations.map((implementation) => ({
    ...implementation,
    endpoints: implementation.endpoints.map(ruled),
  }));
}

const { Status, Snapshot } = etcd.maintenance.methods;

function isForLearners(path: string, request: unknown): boolean {
  if (path === Status.path || path === Snapshot.path) return true;
  return path === etcd.kv.methods.Range.path && (request as etcd.RangeRequest).serializable;
}

function needsLeader(call: Call): boolean {
  return call.metadata("hasleader").includes("true");
}

/** Rejects when there has been no leader for some time; never settles when the signal aborts first. */
function untilLost(consensus: Consensus, clock: Clock, signal: AbortSignal): Promise<never> {
  return new Promise((_resolve, reject) => {
    let without = 0;
    const look = () => {
      without = consensus.position.leaderId === 0n ? without + 1 : 0;
      if (without >= looks) reject(new EtcdError("noLeader"));
      else timer.reset(lookMs);
    };
    const timer = clock.setTimer(lookMs, look);
    signal.addEventListener("abort", () => timer.cancel(), { once: true });
  });
}
