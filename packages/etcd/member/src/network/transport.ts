import type { HostClock } from "@leaderlab/clock";
import type { MemberProcess } from "../protocol/member-process.ts";

/** A running member and the clock of its process. */
export interface PeerHost {
  readonly process: MemberProcess;
  readonly clock: HostClock;
}

/** The unit that a transport carries. The transport sees only its size. */
export interface Packet {
  readonly byteLength: number;
  deliver(receiver: MemberProcess): void;
}

/** Callbacks that report the state of a connection to the member that dialed it. */
export interface DialEvents {
  /** Called once the connection is established, with the function that writes to it. */
  onOpen(write: (packet: Packet) => void): void;
  /** Called when the dial is refused or the connection breaks. Never called during `dial`. */
  onClose(): void;
}

/** Ordered, one-way connections between members. Network faults are injected at this level. */
export interface PeerTransport {
  /** Accepts connections for a member. The returned function stops that and closes them all. */
  listen(host: PeerHost): () => void;
  /** Opens a connection. The returned function closes it without calling `onClose`. */
  dial(from: PeerHost, to: bigint, events: DialEvents): () => void;
}
