import type { Random } from "@leaderlab/clock";
import type { RpcFault, Undo } from "@leaderlab/cluster-faults";
import type { StatusCode } from "@leaderlab/election-core";

/** The effect of the active faults on one request. */
export interface RequestEffect {
  readonly delayMs: number;
  readonly rejection: { readonly code: StatusCode; readonly text: string } | undefined;
}

const noEffect: RequestEffect = { delayMs: 0, rejection: undefined };

/** The services of the methods, for matching `Put`, `KV/Put`, `etcdserverpb.KV/Put` or `KV/*`. */
const services: Readonly<Record<string, string>> = {
  Range: "KV",
  Txn: "KV",
  DeleteRange: "KV",
  Watch: "Watch",
  LeaseGrant: "Lease",
  LeaseRevoke: "Lease",
  LeaseTimeToLive: "Lease",
  LeaseKeepAlive: "Lease",
};

/**
 * The RPC faults injected into a simulated etcd. They behave like the request faults in
 * etcd-server.
 */
export class RpcFaults {
  readonly #random: Random;
  readonly #activeFaults = new Map<RpcFault, { hits: number }>();

  constructor(random: Random) {
    this.#random = random;
  }

  /**
   * Activates a fault and returns a function that undoes it. It also ends after affecting `count`
   * requests.
   */
  injectFault(fault: RpcFault): Undo {
    const counter = { hits: 0 };
    this.#activeFaults.set(fault, counter);
    fault.addHitCounter?.(() => counter.hits);
    return () => void this.#activeFaults.delete(fault);
  }

  get isActive(): boolean {
    return this.#activeFaults.size > 0;
  }

  evaluate(method: string): RequestEffect {
    if (this.#activeFaults.size === 0) return noEffect;
    let delayMs = 0;
    for (const [fault, counter] of this.#activeFaults) {
      const { rate = 1, count = Number.POSITIVE_INFINITY } = fault;
      if (!matchesMethod(fault.method, method)) continue;
      if (rate < 1 && this.#random.nextFloat() >= rate) continue;
      counter.hits += 1;
      if (counter.hits >= count) this.#activeFaults.delete(fault);
      delayMs += fault.delayMs ?? 0;
      if (fault.code === undefined) continue;
      const rejection = { code: fault.code as StatusCode, text: fault.text ?? "injected fault" };
      return { delayMs, rejection };
    }
    return { delayMs, rejection: undefined };
  }
}

function matchesMethod(pattern: string, method: string): boolean {
  const service = services[method] ?? "";
  const shortPattern = pattern.replace(/^\//, "").replace(/^etcdserverpb\./, "");
  return ["*", method, `${service}/${method}`, `${service}/*`].includes(shortPattern);
}
