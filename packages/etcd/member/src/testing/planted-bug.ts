import type { ReplicatedEtcd } from "@leaderlab/etcd-core";
import type { MemberNetwork, MemberProcess, PeerMessage } from "../protocol/member-process.ts";
import type { MemberDisk } from "../protocol/operation.ts";

/** A deliberate bug that the cluster tests must detect. It changes a member's inputs, not its code. */
export interface PlantedBug {
  readonly name: string;
  /** Damages a member's disk before each restart. */
  readonly corruptDisk?: (disk: MemberDisk) => void;
  /** Replaces a member's store with a faulty one. */
  readonly wrapStore?: (store: ReplicatedEtcd) => ReplicatedEtcd;
  /** Changes raft messages in transit. */
  readonly alterMessage?: (message: PeerMessage) => PeerMessage;
  /** Serves linearizable reads from the local store without a ReadIndex round. */
  readonly skipsReadIndex?: boolean;
}

/** Returns a proxy of `original` with some methods replaced. It also works with private fields. */
export function withMethods<T extends object>(original: T, replaced: Partial<T>): T {
  return new Proxy(original, {
    get(target, name) {
      if (name in replaced) return replaced[name as keyof T];
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}

/** Returns a view of the network that passes each outgoing raft message through `alter`. */
export function alterMessages(
  network: MemberNetwork,
  alter: (message: PeerMessage) => PeerMessage,
): MemberNetwork {
  const intercept = (receiver: MemberProcess) =>
    withMethods(receiver, { receive: (message) => receiver.receive(alter(message)) });
  return withMethods(network, {
    peersOf(id) {
      const peers = network.peersOf(id);
      return withMethods(peers, {
        send: (to, envelope) =>
          peers.send(to, {
            ...envelope,
            deliver: (receiver) => envelope.deliver(intercept(receiver)),
          }),
      });
    },
  });
}
