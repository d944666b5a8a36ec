import * as etcd from "@leaderlab/proto/etcd";
import { type Implementation, implement, RpcError } from "@leaderlab/rpc";
import type { LeaderTracker } from "../tracker/leader-tracker.ts";

type Status = "SERVING" | "NOT_SERVING" | "SERVICE_UNKNOWN";

/** Service names that report whether the cluster has a leader. */
const leaderServices = ["", "lnrpc.Lightning"];

/**
 * Implements grpc.health.v1. The empty service name and `lnrpc.Lightning` are SERVING while there
 * is a leader, and a backend's name while it is the leader. Other names are unknown.
 */
export function serveGrpcHealth(tracker: LeaderTracker): Implementation {
  const getStatus = (service: string): Status => {
    const { leader, backends } = tracker;
    if (leaderServices.includes(service)) return leader === undefined ? "NOT_SERVING" : "SERVING";
    if (!backends.some(({ name }) => name === service)) return "SERVICE_UNKNOWN";
    return leader?.name === service ? "SERVING" : "NOT_SERVING";
  };
  return implement(etcd.health, {
    Check({ service }) {
      const status = getStatus(service);
      if (status === "SERVICE_UNKNOWN") throw new RpcError("NOT_FOUND", "unknown service");
      return { status };
    },
    List() {
      const services = [...leaderServices, ...tracker.backends.map(({ name }) => name)];
      return {
        statuses: Object.fromEntries(
          services.map((service) => [service, { status: getStatus(service) }]),
        ),
      };
    },
    async *Watch({ service }, { signal }) {
      let reported: Status | undefined;
      while (!signal.aborted) {
        const status = getStatus(service);
        if (status === reported) await nextChange(tracker, signal);
        else yield { status };
        reported = status;
      }
    },
  });
}

/** Resolves when the leader changes or the signal aborts. */
function nextChange(tracker: LeaderTracker, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      unsubscribe();
      signal.removeEventListener("abort", done);
      resolve();
    };
    const unsubscribe = tracker.onChange(done);
    signal.addEventListener("abort", done, { once: true });
  });
}
