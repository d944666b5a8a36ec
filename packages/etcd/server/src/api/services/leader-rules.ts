import { type Clock, LinkedAbortController, type Timer } from "@leaderlab/clock";
import { EtcdError } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import type { Bidi, Call, Endpoint, Implementation, Unary } from "@leaderlab/rpc";
import type { Consensus } from "../../storage/consensus.ts";
import { withSignal } from "./with-signal.ts";

/** A stream that requires a leader ends after this many checks in a row without one. Mirrors: maxNoLeaderCnt. */
const maxLeaderlessChecks = 3;

/**
 * Rejects the calls that a member cannot serve. A learner rejects nearly all calls. A member
 * without a leader rejects calls that have the `hasleader` metadata, and closes such streams after
 * two to three election timeouts.
 *
 * Mirrors: etcd server/etcdserver/api/v3rpc/interceptor.go.
 */
export function withLeaderRules(
  implementations: readonly Implementation[],
  consensus: Consensus,
  clock: Clock,
  electionTimeoutMs = 1000,
): readonly Implementation[] {
  if (consensus.isStandalone) return implementations;
  const { position } = consensus;
  const monitorLeader = (onLost: () => void): Timer => {
    let leaderlessChecks = 0;
    const timer = clock.setTimer(electionTimeoutMs, () => {
      leaderlessChecks = position.leaderId === 0n ? leaderlessChecks + 1 : 0;
      if (leaderlessChecks >= maxLeaderlessChecks) onLost();
      else timer.reset(electionTimeoutMs);
    });
    return timer;
  };
  const wrap = (endpoint: Endpoint): Endpoint => {
    const { method, handler } = endpoint;
    if (handler === undefined) return endpoint;
    const check = (call: Call, request?: unknown) => {
      if (position.isLearner && !isAllowedOnLearner(method.path, request)) {
        throw new EtcdError("notForLearner");
      }
      if (position.leaderId === 0n && requiresLeader(call)) throw new EtcdError("noLeader");
    };
    if (method.kind === "unary") {
      const unary = handler as Unary<object, object>;
      const checkedHandler: Unary<object, object> = (request, call) => {
        check(call, request);
        return unary(request, call);
      };
      return { ...endpoint, handler: checkedHandler as never };
    }
    const stream = handler as Bidi<object, object>;
    const checkedHandler: Bidi<object, object> = (requests, call) => {
      check(call);
      if (!requiresLeader(call)) return stream(requests, call);
      const open = (signal: AbortSignal) => stream(requests, withSignal(call, signal));
      return untilLeaderLost(open, call.signal, monitorLeader);
    };
    return { ...endpoint, handler: checkedHandler as never };
  };
  return implementations.map((implementation) => ({
    ...implementation,
    endpoints: implementation.endpoints.map(wrap),
  }));
}

/** Forwards a stream's responses, and fails it with `noLeader` when the monitor reports the loss. */
async function* untilLeaderLost(
  open: (signal: AbortSignal) => AsyncIterable<object>,
  callSignal: AbortSignal,
  monitorLeader: (onLost: () => void) => Timer,
): AsyncGenerator<object> {
  const streamController = new LinkedAbortController(callSignal);
  const responses = open(streamController.signal)[Symbol.asyncIterator]();
  let isLeaderLost = false;
  let interrupt: (error: Error) => void = () => {};
  const monitor = monitorLeader(() => {
    isLeaderLost = true;
    interrupt(new EtcdError("noLeader"));
  });
  try {
    while (!isLeaderLost) {
      // Promise.race against one long-lived promise would retain every response until the stream ends.
      const next = await new Promise<IteratorResult<object>>((resolve, reject) => {
        interrupt = reject;
        responses.next().then(resolve, reject);
      });
      if (next.done) return;
      yield next.value;
    }
    throw new EtcdError("noLeader");
  } finally {
    monitor.cancel();
    streamController.abort();
    // Lets the handler clean up. It is not awaited, because the handler may still wait for a request.
    responses.return?.().catch(() => {});
  }
}

const { Status, Snapshot } = etcd.maintenance.methods;

function isAllowedOnLearner(path: string, request: unknown): boolean {
  if (path === Status.path || path === Snapshot.path) return true;
  return path === etcd.kv.methods.Range.path && (request as etcd.RangeRequest).serializable;
}

function requiresLeader(call: Call): boolean {
  return call.metadata("hasleader").includes("true");
}
