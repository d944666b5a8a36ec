import { type Clock, type Random, TimeoutError, withTimeout } from "@leaderlab/clock";
import type { LndState } from "@leaderlab/lnd-timing";
import type { Certificate, Endpoint } from "./endpoints/endpoint.ts";

/** The mean interval between probes. It varies, so that probes do not fall into step with a round robin. */
export const probeIntervalMs = 200;
const probeTimeoutMs = 5000;
const maxErrorLength = 200;

/** One call of GetState. It has a state or an error. */
export interface Sample {
  readonly sentMs: number;
  readonly receivedMs: number;
  readonly state?: LndState;
  readonly certificate?: Certificate;
  readonly error?: string;
}

export const isServing = ({ state }: Sample): boolean => state === "SERVER_ACTIVE";
export const isStandby = ({ state }: Sample): boolean => state === "WAITING_TO_START";

/** Describes a failed call briefly, such as `ECONNREFUSED`. */
export function describeError(error: unknown): string {
  if (error instanceof TimeoutError) return "timeout";
  const { code, message } = error as NodeJS.ErrnoException;
  const text = typeof code === "string" && /^E[A-Z_]+$/.test(code) ? code : String(message);
  return text.replace(/\s+/g, " ").slice(0, maxErrorLength);
}

/** Probes one endpoint until it is stopped. Probes overlap, so that one that hangs hides no recovery. */
export class Monitor {
  readonly endpoint: Endpoint;
  /** The node's name or, for a client address, a label such as `REST clients`. */
  readonly name: string;
  /** What to call the node that answers: its name or, behind a client address, `the leader`. */
  readonly nodeName: string;
  /** The probes that have completed, in the order in which they were sent. */
  samples: Sample[] = [];
  readonly #clock: Clock;
  readonly #isClient: boolean;
  /** When each probe that is under way was sent. */
  readonly #pending = new Set<{ readonly sentMs: number }>();

  /** Omit `node` for a client address. Its probes then reject an untrusted certificate, as clients do. */
  constructor(endpoint: Endpoint, clock: Clock, node?: string) {
    this.endpoint = endpoint;
    this.name = node ?? `${endpoint.protocol} clients`;
    this.nodeName = node ?? "the leader";
    this.#clock = clock;
    this.#isClient = node === undefined;
  }

  get latest(): Sample | undefined {
    return this.samples.at(-1);
  }

  /** Returns the samples that were sent at or after `fromMs`. */
  since(fromMs: number): readonly Sample[] {
    return this.samples.slice(this.samples.findLastIndex(({ sentMs }) => sentMs < fromMs) + 1);
  }

  /** The time up to which every probe has been answered or has failed. */
  get knownMs(): number {
    const [oldest] = this.#pending;
    return oldest?.sentMs ?? this.#clock.now();
  }

  /** Describes a sample, such as `lnd-2 is LOCKED` or `REST clients fail (ECONNRESET)`. */
  describe(sample = this.latest): string {
    const { state, error = "timeout" } = sample ?? {};
    if (this.#isClient) return `${this.name} ${state ? `get ${state}` : `fail (${error})`}`;
    return `${this.name} ${state ? `is ${state}` : `does not answer (${error})`}`;
  }

  async run(random: Random, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const entry = { sentMs: this.#clock.now() };
      this.#pending.add(entry);
      void this.probe(signal).then((sample) => {
        this.#pending.delete(entry);
        if (signal.aborted) return;
        const index = this.samples.findLastIndex(({ sentMs }) => sentMs <= sample.sentMs);
        this.samples.splice(index + 1, 0, sample);
      });
      const delayMs = probeIntervalMs / 2 + (random.nextUint32() % probeIntervalMs);
      await this.#clock.sleep(delayMs, signal).catch(() => {});
    }
  }

  /** Sends one probe, without recording it. */
  async probe(signal: AbortSignal): Promise<Sample> {
    const sentMs = this.#clock.now();
    const outcome = await withTimeout(
      this.#clock,
      probeTimeoutMs,
      (probeSignal) => this.endpoint.getState(probeSignal),
      { signal },
    ).then(
      ({ state, certificate }) => {
        // A client that is shown a temporary certificate has reached the wrong node, so the state says more.
        const isFinal = !certificate.isTemporary || state === "SERVER_ACTIVE";
        const error =
          this.#isClient && isFinal ? certificate.verify(this.endpoint.host) : undefined;
        return error === undefined ? { state, certificate } : { error, certificate };
      },
      (error) => ({ error: describeError(error) }),
    );
    return { sentMs, receivedMs: this.#clock.now(), ...outcome };
  }
}

export const listNames = (monitors: readonly Monitor[]): string =>
  new Intl.ListFormat("en-GB").format(monitors.map(({ name }) => name));
