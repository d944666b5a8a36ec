import type { Envelope } from "../protocol/member-process.ts";
import { connectionMs } from "../protocol/timing.ts";
import type { Packet, PeerHost, PeerTransport } from "./transport.ts";

/** Further messages are dropped while this many are undelivered, as rafthttp does when its buffer is full. */
const maxUndelivered = 16_384;

export interface PeerConnectionDeps {
  readonly transport: PeerTransport;
  /** Returns the running process of a member, if it has one. */
  readonly findHost: (id: bigint) => PeerHost | undefined;
}

interface QueuedPacket extends Packet {
  readonly envelope: Envelope;
  sentMs: number;
  /** Whether the packet is sent again after the next reconnect. */
  canResend: boolean;
}

/**
 * The connection over which one member sends to another. It times out when a message stays
 * undelivered for 5 seconds, which also bounds what piles up for a frozen or partitioned peer.
 */
export class PeerConnection {
  readonly #from: bigint;
  readonly #to: bigint;
  readonly #deps: PeerConnectionDeps;
  /** Packets that are in transit or wait for the dial, oldest first. */
  #undeliveredPackets: QueuedPacket[] = [];
  /** Closes the connection or cancels the pending dial. Undefined while disconnected. */
  #disconnect: (() => void) | undefined;
  #established: { readonly sinceMs: number; readonly write: (packet: Packet) => void } | undefined;

  constructor(from: bigint, to: bigint, deps: PeerConnectionDeps) {
    this.#from = from;
    this.#to = to;
    this.#deps = deps;
  }

  /** When the connection was established. Undefined if it is down or has timed out. */
  get connectedSince(): number | undefined {
    const sender = this.#deps.findHost(this.#from);
    if (sender === undefined || this.#hasTimedOut(sender.clock.now())) return undefined;
    return this.#established?.sinceMs;
  }

  /** Dials the peer unless the connection is established. Replaces a dial that is still pending. */
  open(): void {
    const sender = this.#deps.findHost(this.#from);
    if (sender === undefined || this.#established !== undefined) return;
    this.#disconnect?.();
    const receiver = this.#deps.findHost(this.#to);
    if (receiver?.clock.isPaused) {
      // A frozen process cannot complete the handshake. Its timers fire once it resumes.
      const timer = receiver.clock.setTimer(0, () => this.open());
      this.#disconnect = () => timer.cancel();
      return;
    }
    this.#disconnect = this.#deps.transport.dial(sender, this.#to, {
      onOpen: (write) => {
        this.#established = { sinceMs: sender.clock.now(), write };
        for (const packet of this.#undeliveredPackets) write(packet);
      },
      // A refused dial is not retried until the next message, so that it cannot spin.
      onClose: () => this.#reset({ redial: this.#established !== undefined }),
    });
  }

  send(envelope: Envelope): void {
    const sender = this.#deps.findHost(this.#from);
    if (sender === undefined) return;
    const nowMs = sender.clock.now();
    if (this.#hasTimedOut(nowMs)) {
      this.#disconnect?.();
      this.#reset({ redial: true });
    }
    if (this.#undeliveredPackets.length >= maxUndelivered) {
      reportLost([envelope]);
      return;
    }
    const packet = this.#createPacket(envelope, nowMs);
    this.#undeliveredPackets.push(packet);
    if (this.#established !== undefined) this.#established.write(packet);
    else if (this.#disconnect === undefined) this.open();
  }

  /** Closes the connection because the sender has exited. */
  close(): void {
    this.#disconnect?.();
    this.#reset({ redial: false });
  }

  #createPacket(envelope: Envelope, sentMs: number): QueuedPacket {
    let isDelivered = false;
    const packet: QueuedPacket = {
      byteLength: envelope.bytes,
      envelope,
      sentMs,
      canResend: envelope.isPatient === true,
      deliver: (receiver) => {
        // A resent packet can arrive on both the old and the new connection.
        if (isDelivered) return;
        isDelivered = true;
        const index = this.#undeliveredPackets.indexOf(packet);
        if (index === 0) this.#undeliveredPackets.shift();
        else if (index > 0) this.#undeliveredPackets.splice(index, 1);
        envelope.deliver(receiver);
      },
    };
    return packet;
  }

  #hasTimedOut(nowMs: number): boolean {
    const oldest = this.#undeliveredPackets[0];
    return oldest !== undefined && nowMs - oldest.sentMs >= connectionMs;
  }

  #reset({ redial }: { readonly redial: boolean }): void {
    this.#established = undefined;
    this.#disconnect = undefined;
    const receiver = redial ? this.#deps.findHost(this.#to) : undefined;
    const lostEnvelopes: Envelope[] = [];
    for (const packet of this.#undeliveredPackets.splice(0)) {
      if (receiver !== undefined && packet.canResend) {
        packet.canResend = false;
        packet.sentMs = receiver.clock.now();
        this.#undeliveredPackets.push(packet);
      } else lostEnvelopes.push(packet.envelope);
    }
    reportLost(lostEnvelopes);
    if (receiver !== undefined) this.open();
  }
}

/** Reports asynchronously, because the sender may be in the middle of a raft batch. */
function reportLost(envelopes: readonly Envelope[]): void {
  queueMicrotask(() => {
    for (const { onLost } of envelopes) onLost?.();
  });
}
