import { formatSeconds, TimeoutError, withTimeout } from "@leaderlab/clock";
import { causes, explainAbsence, explainRouting } from "./causes.ts";
import { findSuccessor, isDown } from "./election.ts";
import { DrillEnd, type Failover, fail } from "./model.ts";
import {
  describeError,
  isServing,
  isStandby,
  listNames,
  type Monitor,
  type Sample,
} from "./monitor.ts";
import type { Observer } from "./observer.ts";
import { checkMisrouting, listWarnings, measureFailover } from "./read-samples.ts";
import { RoundCommands } from "./round-commands.ts";
import { checkClients, findLeader } from "./steady-state.ts";

/** How long the leader is watched after the stop command has failed. */
const failedStopMs = 10_000;
/** How long a stream must have been open before the stop, so that its end means something. */
const streamAgeMs = 1000;
/** How long a stream may stay open after clients have reached the new leader. */
const streamGraceMs = 15_000;
/** How long clients must get only the leader's answers before a round is over. */
const settleMs = 3000;

/** Stops the leader, and follows the deployment until that node is a standby again. */
export class Round {
  readonly commands: RoundCommands;
  readonly #observer: Observer;
  readonly #leader: Monitor;
  readonly #candidates: readonly Monitor[];
  readonly #streams = new AbortController();

  /** `candidates` are the standbys whose turn it is. */
  constructor(observer: Observer, leader: Monitor, candidates: readonly Monitor[]) {
    this.commands = new RoundCommands(observer, leader.name);
    this.#observer = observer;
    this.#leader = leader;
    this.#candidates = candidates;
  }

  /** Throws a DrillEnd if the failover does not work. The caller must then call `commands.restore`. */
  async run(): Promise<Failover> {
    try {
      return await this.#failOver(await this.#openStreams());
    } finally {
      this.#streams.abort();
    }
  }

  async #failOver(openStreams: ReadonlySet<Monitor>): Promise<Failover> {
    const { options, clients, all, notTested } = this.#observer;
    const { clock, timeoutMs, onProgress, onFinding } = options;
    // Something may have broken since the inspection.
    checkClients(this.#observer, findLeader(this.#observer));
    options.signal.throwIfAborted();
    const startMs = clock.now();
    for (const monitor of all) monitor.samples = monitor.samples.slice(-1);
    this.commands.stop();
    await this.#awaitStop();
    const remainingMs = () => startMs + timeoutMs - clock.now();
    const successor = await this.#awaitTakeover(remainingMs);
    onProgress(`Waiting for clients to reach ${successor.name}`);
    const measure = () => measureFailover(this.#leader, successor, clients);
    const failover = await this.#waitFor(measure, remainingMs());
    if (failover === undefined)
      throw this.#explainOutage(successor, successor.samples.find(isServing)?.sentMs);
    onFinding({ check: "failover", status: "pass", message: describeFailover(failover) });
    if (openStreams.size > 0) onProgress(`Waiting for the streams to ${this.#leader.name} to end`);
    if (!(await this.#waitFor(() => openStreams.size === 0, streamGraceMs))) {
      const message = `${listNames([...openStreams])} still have a silent stream to ${this.#leader.name}, ${formatSeconds(streamGraceMs)} after the failover`;
      throw fail("streams", message, causes.hangingStream);
    }
    await this.#awaitReturn(successor);
    // A process that exits closes its own streams, whatever the proxy does.
    if (!this.#leader.samples.some(({ error }) => error === "timeout"))
      notTested.add("a frozen leader");
    for (const warning of listWarnings(this.#leader, successor, clients)) onFinding(warning);
    return failover;
  }

  /** Opens a stream at each client address. Returns a set that each leaves when its stream ends. */
  async #openStreams(): Promise<ReadonlySet<Monitor>> {
    const { clients, options } = this.#observer;
    const open = new Set(clients);
    const refuse = (names: string, reason: string, advice: { readonly repair: string }) =>
      fail("streams", `${names} cannot keep a stream open: ${reason}`, advice);
    for (const client of clients) {
      const opening = client.endpoint.openStream(this.#streams.signal);
      const { ended } = await withTimeout(options.clock, streamGraceMs, opening, options).catch(
        (error) => {
          options.signal.throwIfAborted();
          const advice =
            error instanceof TimeoutError ? causes.bufferedStream : causes.refusedStream;
          throw refuse(client.name, describeError(error), advice);
        },
      );
      void ended.then(() => open.delete(client));
    }
    await options.clock.sleep(streamAgeMs, options.signal);
    const closed = clients.filter((client) => !open.has(client));
    if (closed.length > 0)
      throw refuse(listNames(closed), "it ended at once", causes.refusedStream);
    return open;
  }

  /** Waits for evidence that the leader has stopped. lnd says SERVER_ACTIVE until the end of its shutdown. */
  async #awaitStop(): Promise<void> {
    const { clock, timeoutMs } = this.#observer.options;
    const leader = this.#leader;
    const startMs = clock.now();
    const hasStopped = () =>
      isDown(leader) || leader.samples.some(isStandby) || this.#findSuccessor() !== undefined;
    const hasFailed = () => {
      const { exitedMs = 0, failure } = this.commands.stopResult ?? {};
      return failure !== undefined && clock.now() - exitedMs >= failedStopMs;
    };
    await this.#waitFor(() => hasStopped() || hasFailed(), timeoutMs);
    if (hasStopped()) return;
    const { failure = "exited with code 0" } = this.commands.stopResult ?? {
      failure: "has not exited",
    };
    throw new DrillEnd("inconclusive", {
      check: "stop",
      message: `${leader.name} was not seen to stop within ${formatSeconds(clock.now() - startMs, 0)}, and the command ${failure}`,
      likelyCause: "The command stopped nothing, or stopping the node takes longer than --timeout.",
      repair:
        "Make --stop act on $LEADER, which is a NAME of --node, and put it in single quotes. If the stop is only slow, raise --timeout.",
    });
  }

  async #awaitTakeover(remainingMs: () => number): Promise<Monitor> {
    const { onProgress, timeoutMs } = this.#observer.options;
    const limit = formatSeconds(timeoutMs);
    onProgress("Waiting for the election");
    const successor = await this.#waitFor(() => this.#findSuccessor(), remainingMs());
    if (successor === undefined) {
      if (this.#leader.latest && isServing(this.#leader.latest)) {
        const message = `${this.#leader.name} serves again, and was not seen to restart`;
        const repair = "Stop it for longer than the session TTL.";
        throw new DrillEnd("inconclusive", { check: "stop", message, repair });
      }
      throw fail("election", `no standby left WAITING_TO_START within ${limit}`, causes.noElection);
    }
    onProgress(`Waiting for ${successor.name} to take over`);
    if (await this.#waitFor(() => successor.samples.some(isServing), remainingMs()))
      return successor;
    const advice = successor.latest?.state === "LOCKED" ? causes.locked : causes.slowTakeover;
    throw fail("takeover", `${successor.describe()} ${limit} after the stop`, advice);
  }

  /** Restores the old leader, and waits until it is a standby and clients reach only its successor. */
  async #awaitReturn(successor: Monitor): Promise<void> {
    const { clients, options } = this.#observer;
    const { clock, timeoutMs } = options;
    const leader = this.#leader;
    const limit = formatSeconds(timeoutMs);
    options.onProgress(`Waiting for ${leader.name} to come back`);
    await this.#waitFor(() => this.commands.stopResult, timeoutMs);
    void this.commands.restore();
    const isSteady = (monitor: Monitor, isExpected: (sample: Sample) => boolean) => {
      const samples = monitor.since(clock.now() - settleMs);
      return samples.length > 0 && samples.every(isExpected);
    };
    const isBack = () => isSteady(leader, isStandby);
    if (!(await this.#waitFor(isBack, timeoutMs))) {
      const advice =
        leader.latest?.state === "SERVER_ACTIVE" ? causes.stillLeading : explainAbsence(leader);
      throw fail("return", `${leader.describe()} ${limit} after the failover`, advice);
    }
    const isSettled = () => isBack() && clients.every((client) => isSteady(client, isServing));
    if (await this.#waitFor(isSettled, timeoutMs)) return;
    throw this.#explainOutage(successor, clock.now() - settleMs);
  }

  #explainOutage(successor: Monitor, sinceMs = 0): DrillEnd {
    const { clients, options } = this.#observer;
    const findWrong = (client: Monitor) =>
      client.since(sinceMs).findLast((sample) => !isServing(sample));
    const client =
      clients.find(({ latest }) => !latest || !isServing(latest)) ?? clients.find(findWrong);
    if (client === undefined)
      return fail("return", `${this.#leader.name} does not stay up`, explainAbsence(this.#leader));
    const message = `${successor.name} serves, but ${client.describe(findWrong(client))} after ${formatSeconds(options.timeoutMs)}`;
    return fail("routing", message, explainRouting(client, findWrong(client)));
  }

  /** Waits like `Observer.waitFor`, but ends the drill as soon as the election or the routing goes wrong. */
  #waitFor<T>(find: () => T | undefined | false, timeoutMs: number): Promise<T | undefined> {
    const findChecked = () => {
      const successor = this.#findSuccessor();
      if (successor !== undefined) checkMisrouting(successor, this.#observer.clients);
      return find();
    };
    return this.#observer.waitFor(findChecked, timeoutMs, this.#observer.options.signal);
  }

  #findSuccessor(): Monitor | undefined {
    return findSuccessor({
      nodes: this.#observer.nodes,
      leader: this.#leader,
      candidates: this.#candidates,
      stopExitedMs: this.commands.stopResult?.exitedMs,
    });
  }
}

function describeFailover(failover: Failover): string {
  const { from, to, downtimeMs, electionMs, takeoverMs, routingMs } = failover;
  const [election, takeover, routing] = [electionMs, takeoverMs, routingMs].map((ms) =>
    (ms / 1000).toFixed(1),
  );
  return `${from} → ${to}  down ${formatSeconds(downtimeMs, 1)}: election ${election}, takeover ${takeover}, routing ${routing}`;
}
