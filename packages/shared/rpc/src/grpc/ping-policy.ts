/** How often a client may ping. Mirrors: grpc-go keepalive.EnforcementPolicy. */
export interface PingPolicyOptions {
  /** The minimum interval between pings from a client with open calls. */
  readonly minIntervalMs: number;
  /**
   * Whether that interval also applies to a client without open calls. By default such a client may
   * ping once every two hours.
   */
  readonly permitWithoutStream?: boolean;
}

const idleIntervalMs = 2 * 3_600_000;
const maxStrikes = 2;

/**
 * Counts the pings that arrive too early on one connection. Mirrors: grpc-go
 * http2Server.handlePing.
 */
export class PingPolicy {
  readonly #minIntervalMs: number;
  readonly #idleIntervalMs: number;
  #lastPingMs = Number.NEGATIVE_INFINITY;
  #strikes = 0;
  #shouldReset = false;

  constructor({ minIntervalMs, permitWithoutStream = false }: PingPolicyOptions) {
    this.#minIntervalMs = minIntervalMs;
    this.#idleIntervalMs = permitWithoutStream ? minIntervalMs : idleIntervalMs;
  }

  /** Allows the next ping and clears earlier strikes. Call it whenever headers or data are sent. */
  resetStrikes(): void {
    this.#shouldReset = true;
  }

  /** Records a ping. Returns true if the client has too many strikes and must be disconnected. */
  recordPing(nowMs: number, hasCalls: boolean): boolean {
    const intervalMs = hasCalls ? this.#minIntervalMs : this.#idleIntervalMs;
    const isEarly = this.#lastPingMs + intervalMs > nowMs;
    this.#lastPingMs = nowMs;
    if (this.#shouldReset) {
      this.#shouldReset = false;
      this.#strikes = 0;
      return false;
    }
    if (isEarly) this.#strikes += 1;
    return this.#strikes > maxStrikes;
  }
}
