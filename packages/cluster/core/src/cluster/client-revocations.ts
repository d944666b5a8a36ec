import type { Etcd, LeaseId } from "@leaderlab/etcd-core";
import { EtcdDecorator } from "../invariants/etcd-decorator.ts";

/** Other programs may revoke any number of leases, and only the latest can still have a key to report. */
const maxLeases = 1000;

/** Remembers the leases that clients have revoked, because a watch reports that just like an expiry. */
export class ClientRevocations {
  readonly #leases = new Set<LeaseId>();

  has(lease: LeaseId): boolean {
    return this.#leases.has(lease);
  }

  /** Returns a state machine that reports its clients' revocations here. */
  wrapCore(core: Etcd): Etcd {
    return new ReportingEtcd(core, (lease) => {
      this.#leases.add(lease);
      const [oldest = lease] = this.#leases;
      if (this.#leases.size > maxLeases) this.#leases.delete(oldest);
    });
  }
}

class ReportingEtcd extends EtcdDecorator {
  readonly #onRevoked: (lease: LeaseId) => void;

  constructor(core: Etcd, onRevoked: (lease: LeaseId) => void) {
    super(core);
    this.#onRevoked = onRevoked;
  }

  override leaseRevoke(id: LeaseId, origin?: "client") {
    this.core.leaseRevoke(id, origin);
    if (origin === "client") this.#onRevoked(id);
  }
}
