import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { EtcdEndpoint } from "@leaderlab/cluster-core";
import type { ManagedEtcd } from "@leaderlab/cluster-core/runtime";
import { FaultError } from "@leaderlab/cluster-faults";
import type { WatchEvent } from "@leaderlab/election-core";
import { findFreePort } from "@leaderlab/rpc/ports";
import type { Peer, PeerLinks } from "./peer-links.ts";
import type { RealDeps, ServerHooks } from "./real-deps.ts";
import { RealMember } from "./real-member.ts";

export interface RealEtcdOptions extends ServerHooks {
  readonly flags: readonly string[];
  readonly count: number;
  readonly onChange: (member: RealMember) => void;
  readonly peerLinks: PeerLinks;
}

/** An etcd of one or more real processes. */
export class RealEtcd implements ManagedEtcd {
  readonly endpoint: EtcdEndpoint;
  readonly members?: readonly RealMember[];
  readonly #deps: RealDeps;
  readonly #processes: readonly RealMember[];

  private constructor(deps: RealDeps, processes: readonly RealMember[]) {
    this.#deps = deps;
    this.#processes = processes;
    this.endpoint = (processes[0] as RealMember).endpoint;
    if (processes.length > 1) this.members = processes;
  }

  /** Starts the members, and waits for a quorum. Rejects with a RealRunError if one fails to start. */
  static async start(deps: RealDeps, options: RealEtcdOptions): Promise<RealEtcd> {
    const { count, ...shared } = options;
    const members: RealMember[] = [];
    const peers: Peer[] = [];
    for (let number = 1; number <= count; number++) {
      const name = count === 1 ? "etcd" : `etcd-${number}`;
      const peer = { name, folder: join(deps.folder, name), peerPort: await findFreePort() };
      mkdirSync(peer.folder, { mode: 0o700 });
      peers.push(peer);
      const clientPort = await findFreePort();
      members.push(new RealMember(deps, { ...shared, ...peer, clientPort, members }));
    }
    await options.peerLinks.open(peers);
    const etcd = new RealEtcd(deps, members);
    await etcd.start();
    await etcd.#forEach((member) => member.awaitQuorum());
    return etcd;
  }

  followElection(listener: (event: WatchEvent) => void): void {
    this.#deps.monitor.listeners.add(listener);
  }

  leaseRemainingMs(lease: bigint): number | undefined {
    return this.#deps.monitor.leaseRemainingMs(lease);
  }

  start(): Promise<void> {
    return this.#forEach((member) => member.start());
  }

  stop(): Promise<void> {
    return this.#forEach((member) => member.kill());
  }

  terminate(): Promise<void> {
    return this.#forEach((member) => member.stop());
  }

  pause(): Promise<void> {
    return this.#forEach((member) => member.pause());
  }

  resume(): Promise<void> {
    return this.#forEach((member) => member.resume());
  }

  wipe(): Promise<void> {
    return this.#forEach((member) => member.wipe());
  }

  injectFault(): never {
    throw new FaultError("a real etcd cannot be told to fail or delay requests");
  }

  close(): Promise<void> {
    return this.stop();
  }

  async #forEach(action: (member: RealMember) => void | Promise<void>): Promise<void> {
    await Promise.all(this.#processes.map(action));
  }
}
