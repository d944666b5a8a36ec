import { setMaxListeners } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { formatSeconds, ignoreTimeout, withTimeout } from "@leaderlab/clock";
import pLimit from "p-limit";
import { AdapterError, type FlowAdapter } from "../model/adapter.ts";
import { type AppUser, type CheckedUser, createCheckedUser } from "../model/operations.ts";
import { type FlowLab, tradeSats } from "./flow-lab.ts";
import { clock } from "./real-time.ts";

/** How long a request may take that only asks whether the app runs. An adapter may wait for its return. */
const probeTimeoutMs = 5000;
/** How long the removal of an app waits for a start that is under way, before it kills what has started. */
const startGraceMs = 10_000;
/** The codes with which Node and its `fetch` report that the other side has closed a connection, or has no port. */
const connectionErrors = ["ECONNREFUSED", "ECONNRESET", "UND_ERR_SOCKET"];

/** One installation of the user's app, with its data folder. */
export class App {
  readonly #adapter: FlowAdapter;
  readonly #flowLab: FlowLab;
  readonly #timeoutMs: number;
  readonly #dir: string;
  readonly #queue = pLimit(1);
  /** An adapter may name its users after a counter or the time. */
  readonly #creations = pLimit(1);
  readonly #removed = new AbortController();
  /** The current process. It is undefined while the app is meant to be down. */
  #process: { hasLostConnection: boolean } | undefined;
  #starting: Promise<unknown> = Promise.resolve();

  /** `timeoutMs` limits each call of the adapter. */
  constructor(adapter: FlowAdapter, flowLab: FlowLab, timeoutMs: number) {
    this.#adapter = adapter;
    this.#flowLab = flowLab;
    this.#dir = mkdtempSync(join(flowLab.lab.runFolder, "_app-"));
    this.#timeoutMs = timeoutMs;
    setMaxListeners(0, this.signal);
  }

  /** Aborts when the app is removed. */
  get signal(): AbortSignal {
    return this.#removed.signal;
  }

  /** Whether the app has started, and has not been killed since. */
  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Starts the app. If it was started before, it is killed first. */
  start(): Promise<void> {
    return this.#queue(async () => {
      if (this.#process) await this.#kill();
      await this.#call("start", () => {
        const { lab, watchdog } = this.#flowLab;
        this.#starting = watchdog.adoptChildrenOf(() => this.#adapter.start(lab, this.#dir));
        return this.#starting;
      });
      this.#process = { hasLostConnection: false };
    });
  }

  kill(): Promise<void> {
    return this.#queue(() => this.#kill());
  }

  /** Kills the app, and deletes its data. */
  async remove(): Promise<void> {
    this.#removed.abort(new Error("The flows were stopped."));
    this.#process = undefined;
    try {
      const started = Promise.allSettled([this.#starting]);
      await withTimeout(clock, startGraceMs, started).catch(ignoreTimeout);
      await this.#call("kill", () => this.#adapter.kill(), new AbortController().signal);
    } finally {
      rmSync(this.#dir, { recursive: true, force: true });
    }
  }

  createUser(): Promise<AppUser> {
    return this.#creations(() => this.#createUser());
  }

  async #createUser(): Promise<AppUser> {
    const user = await this.#call("createUser", () => createCheckedUser(this.#adapter));
    const requests = Object.entries<CheckedUser[string]>(user.requests as CheckedUser).map(
      ([name, call]) => [name, (...args: unknown[]) => this.#call(name, () => call(...args))],
    );
    return { ...user, requests: Object.fromEntries(requests) };
  }

  /**
   * Whether the app has exited by itself, so that its port refuses this request. The request
   * may reach lnd, so without `mayAsk` it is made only if another one has lost its connection.
   */
  async hasExited(ping: () => Promise<unknown>, mayAsk: boolean): Promise<boolean> {
    const asked = this.#process;
    if (asked === undefined || !(mayAsk || asked.hasLostConnection)) return false;
    asked.hasLostConnection = false;
    const isRefused = await this.#probe(ping()).then(
      () => false,
      (error) => listCodes(error).includes("ECONNREFUSED"),
    );
    return isRefused && this.#process === asked;
  }

  /** Whether the app still serves a new user. */
  async answers(): Promise<boolean> {
    const ask = async () => {
      const { requests, offers } = await this.#createUser();
      if (offers.has("deposit")) return requests.deposit(1000);
      if (offers.has("depositAddress")) return requests.depositAddress();
      return requests.openTrade((await this.#createUser()).original, tradeSats);
    };
    const [{ status }] = await Promise.allSettled([this.#probe(ask())]);
    return status === "fulfilled";
  }

  async #kill(): Promise<void> {
    this.#process = undefined;
    await this.#call("kill", () => this.#adapter.kill());
  }

  /** Calls the adapter, unless the app has been removed: the adapter may then belong to the next one. */
  async #call<T>(name: string, call: () => T, signal = this.signal): Promise<Awaited<T>> {
    signal.throwIfAborted();
    const called = this.#process;
    const createError = () =>
      new AdapterError(
        `The adapter's ${name} did not return within ${formatSeconds(this.#timeoutMs)}. Find out what it waits for, and give that a timeout.`,
      );
    try {
      const result = Promise.resolve(call());
      return await withTimeout(clock, this.#timeoutMs, result, { signal, createError });
    } catch (error) {
      if (called && listCodes(error).some((code) => connectionErrors.includes(code)))
        called.hasLostConnection = true;
      throw error;
    }
  }

  #probe(request: Promise<unknown>): Promise<unknown> {
    return withTimeout(clock, probeTimeoutMs, request, { signal: this.signal });
  }
}

/** `fetch` reports the socket's error as its cause. */
function listCodes(error: unknown): string[] {
  const { code, cause } = Object(error);
  return [code, Object(cause).code];
}
