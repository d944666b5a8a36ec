import type { Clock } from "@leaderlab/clock";
import { EtcdError, type EtcdErrorName } from "@leaderlab/etcd-core";
import type { MemberProcess, RequestContext } from "../protocol/member-process.ts";
import type { Timeouts } from "../protocol/timing.ts";

/** The pause before a failed attempt is retried. */
const retryMs = 50;

/** The approximate size of the HTTP request or response that etcd would send. */
const httpMessageBytes = 200;

/** Errors that mean the request did not reach a working leader. */
const retryableErrors: ReadonlySet<EtcdErrorName> = new Set([
  "noLeader",
  "notLeader",
  "stopped",
  "leaderChanged",
]);

type LeaderRequest<T> = (leader: MemberProcess) => Promise<T>;

/**
 * Runs requests that only the leader can answer and that bypass the log, such as lease renewals.
 *
 * Mirrors: the HTTP requests between members in etcd server/etcdserver/v3_server.go and
 * cluster_util.go.
 */
export class LeaderForwarder {
  readonly #member: MemberProcess;
  readonly #clock: Clock;
  readonly #timeouts: Timeouts;

  constructor(member: MemberProcess, clock: Clock, timeouts: Timeouts) {
    this.#member = member;
    this.#clock = clock;
    this.#timeouts = timeouts;
  }

  /**
   * Runs `request` on the leader, retrying across leader changes. Rejects with the leader's error,
   * with `canceled`, or after the request timeout with `noLeader` or `timedOut`.
   */
  async forward<T>(request: LeaderRequest<T>, context?: RequestContext): Promise<T> {
    const clock = this.#clock;
    const deadlineMs = clock.now() + this.#timeouts.requestMs;
    for (;;) {
      if (this.#member.hasEnded) throw new EtcdError("stopped");
      const { leader } = this.#member;
      const remainingMs = deadlineMs - clock.now();
      if (remainingMs <= 0) throw new EtcdError(leader === undefined ? "noLeader" : "timedOut");
      if (leader === undefined) {
        // etcd polls for a leader once per election timeout.
        await clock.sleep(Math.min(this.#timeouts.electionMs, remainingMs));
      } else {
        try {
          return await this.#attempt(leader, request, remainingMs);
        } catch (error) {
          if (!(error instanceof EtcdError && retryableErrors.has(error.reason))) throw error;
        }
        await clock.sleep(retryMs);
      }
      if (context?.signal.aborted) throw new EtcdError("canceled");
    }
  }

  #attempt<T>(leader: bigint, request: LeaderRequest<T>, timeoutMs: number): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      const timer = this.#clock.setTimer(timeoutMs, () => reject(new EtcdError("timedOut")));
      const succeed = (value: T) => {
        timer.cancel();
        resolve(value);
      };
      const fail = (error: unknown) => {
        timer.cancel();
        reject(error);
      };
      const self = this.#member;
      if (leader === self.id) {
        request(self).then(succeed, fail);
        return;
      }
      const onLost = () => fail(new EtcdError("noLeader"));
      const send = (from: MemberProcess, to: bigint, deliver: (peer: MemberProcess) => void) =>
        from.peers.send(to, { bytes: httpMessageBytes, isPatient: true, deliver, onLost });
      send(self, leader, (peer) => {
        const respond = (deliver: () => void) =>
          peer.hasEnded ? onLost() : send(peer, self.id, deliver);
        request(peer).then(
          (value) => respond(() => succeed(value)),
          (error) => respond(() => fail(error)),
        );
      });
    });
  }
}
