import { type Clock, HeartbeatClock } from "@leaderlab/clock";
import type { SocketsTime } from "./sockets-time.ts";

/**
 * The clock of the built-in etcd and the proxy. It has the controls of a scaled clock, because an
 * etcd member advances a paused clock while it starts or stops.
 */
export class ServersClock extends HeartbeatClock {
  readonly #time: SocketsTime;

  constructor(base: Clock, time: SocketsTime) {
    super(base);
    this.#time = time;
  }

  get speed(): number {
    return this.#time.speed;
  }

  setSpeed(speed: number): void {
    this.#time.setSpeed(speed);
  }

  advance(ms: number): Promise<void> {
    return this.#time.advanceIfPaused(ms);
  }
}
