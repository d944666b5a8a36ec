import type { Raft, Snapshot } from "@leaderlab/raft";
import type { MemberPeers, MemberProcess, PeerMessage } from "../protocol/member-process.ts";
import type { Operation, SnapshotState } from "../protocol/operation.ts";
import type { PeerStats } from "./member-stats.ts";

/** The approximate encoded size of a raft message without its entries or snapshot. */
const headerBytes = 40;

interface RaftSenderDeps {
  readonly raft: Raft<Operation, SnapshotState>;
  readonly peers: MemberPeers;
  /** Exports the store as it is now. */
  readonly createSnapshot: () => Snapshot<SnapshotState>;
}

class Traffic {
  sentBytes = 0;
  receivedBytes = 0;
  sendFailures = 0;
}

/** Sends raft's messages to the peers, reports delivery failures back to raft, and counts traffic. */
export class RaftSender {
  readonly #deps: RaftSenderDeps;
  readonly #traffic = new Map<bigint, Traffic>();

  constructor(deps: RaftSenderDeps) {
    this.#deps = deps;
  }

  /** Sends one batch. Consecutive proposals that a follower forwards share an envelope. */
  sendAll(messages: readonly PeerMessage[]): void {
    let group: PeerMessage[] = [];
    for (const [index, message] of messages.entries()) {
      if (message.kind === "snapshot") {
        this.#sendSnapshot({ ...message, snapshot: this.#deps.createSnapshot() });
        continue;
      }
      group.push(message);
      const next = messages[index + 1];
      if (message.kind === "propose" && next?.kind === "propose" && next.to === message.to)
        continue;
      this.#send(message.to, group);
      group = [];
    }
  }

  countReceived(message: PeerMessage): void {
    const { bytes } = message.kind === "snapshot" ? message.snapshot : message;
    this.#trafficWith(message.from).receivedBytes += headerBytes + bytes;
  }

  peerStats(id: bigint): PeerStats {
    const isActive = this.#deps.peers.connectedSince(id) !== undefined;
    return { ...this.#trafficWith(id), isActive };
  }

  #send(to: bigint, messages: readonly PeerMessage[]): void {
    const { raft, peers } = this.#deps;
    const traffic = this.#trafficWith(to);
    let bytes = 0;
    for (const message of messages) bytes += message.bytes;
    peers.send(to, {
      bytes,
      deliver: (receiver: MemberProcess) => {
        traffic.sentBytes += messages.length * headerBytes + bytes;
        for (const message of messages) receiver.receive(message);
      },
      onLost: () => {
        traffic.sendFailures += messages.length;
        raft.reportUnreachable(to);
      },
    });
  }

  #sendSnapshot(message: Extract<PeerMessage, { kind: "snapshot" }>): void {
    const { raft, peers } = this.#deps;
    const { to, snapshot } = message;
    const traffic = this.#trafficWith(to);
    peers.send(to, {
      bytes: snapshot.bytes,
      deliver: (receiver) => {
        traffic.sentBytes += headerBytes + snapshot.bytes;
        raft.reportSnapshot(to, true);
        receiver.receive(message);
      },
      onLost: () => {
        traffic.sendFailures += 1;
        raft.reportSnapshot(to, false);
      },
    });
  }

  #trafficWith(id: bigint): Traffic {
    let traffic = this.#traffic.get(id);
    if (traffic === undefined) {
      traffic = new Traffic();
      this.#traffic.set(id, traffic);
    }
    return traffic;
  }
}
