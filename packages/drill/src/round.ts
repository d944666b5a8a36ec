import { formatSeconds, withTimeout } from "@leaderlab/clock";
import { causes, explainAbsence, explainRouting } from "./causes.ts";
import { listNames } from "./inspect.ts";
import { type Command, DrillEnd, type Failover } from "./model.ts";
import { describeError, isServing, isStandby, type Monitor, type Sample } from "./monitor.ts";
import type { Observer } from "./observer.ts";
import { findElection, isDown, listWarnings, measureFailover } from "./read-samples.ts";

/** How long the leader may go on serving after the stop command has exited. */
const maxStopDelayMs = 30_000;
/** How long a stream may stay open after clients have reached the new leader. */
const streamGraceMs = 15_000;
/** How long clients must get only the leader's answers before a round is over. */
const settleMs = 3000;

const fail = (check: string, message: string, advice: object) =>
  new DrillEnd("fail", { check, message, ...advice });

/** Stops the leader, and follows the deployment until that node is a standby again. */
export class Round {
  readonly #observer: Observer;
  readonly #leader: Monitor;
  /** The standbys that have waited longest. The election is a queue, so one of them is next. */
  readonly #candidates: readonly Monitor[];
  readonly #commands = new AbortController();
  readonly #streams = new AbortController();
  #stopCommand: Promise<void> | undefined;
  #stopResult: { readonly exitedMs: number; readonly failure: string | undefined } | undefined;
  #restoreCommand: Promise<void> | undefined;

  constructor(observer: Observer, leader: Monitor, candidates: readonly Monitor[]) {
    this.#observer = observer;
    this.#leader = leader;
    this.#candidates = candidates;
  }

  /** Throws a DrillEnd if the failover does not work. Call `cleanUp` afterwards in any case. */
  async run(stop: Command): Promise<Failover> {
    const { options, clients, all } = this.#observer;
    const { clock, timeoutMs, onProgress, onFinding } = options;
    const openStreams = await this.#openStreams();
    // The command may find the leader by itself, and must not run after an interruption.
    options.signal.throwIfAborted();
    const startMs = clock.now();
    for (const monitor of all) monitor.samples = monitor.samples.slice(-1);
    onProgress(`Stopping ${this.#leader.name}`);
    this.#stopCommand = stop(this.#leader.name, this.#commands.signal).then((failure) => {
      this.#stopResult = { exitedMs: clock.now(), failure };
    });
    await this.#awaitStop();
    const remainingMs = () => startMs + timeoutMs - clock.now();
    const successor = await this.#awaitTakeover(remainingMs);
    onProgress(`Waiting for clients to reach ${successor.name}`);
    const measure = () => measureFailover(this.#leader, successor, clients);
    const failover = await this.#waitFor(measure, remainingMs());
    if (failover === undefined)
      throw this.#explainOutage(successor, successor.samples.find(isServing)?.sentMs);
    onFinding({ check: "failover", status: "pass", message: describeFailover(failover) });
    onProgress(`Waiting for the streams to ${this.#leader.name} to end`);
    if (!(await this.#waitFor(() => openStreams.size === 0, streamGraceMs))) {
      const message = `${listNames([...openStreams])} still have a silent stream to ${this.#leader.name}, ${formatSeconds(streamGraceMs)} after the failover`;
      throw fail("streams", message, causes.hangingStream);
    }
    await this.#awaitReturn(successor);
    for (const warning of listWarnings(this.#leader, successor, clients)) onFinding(warning);
    return failover;
  }

  /** Closes the streams, ends the stop command, and restores the node unless that was done. */
  async cleanUp(): Promise<void> {
    this.#streams.abort();
    if (this.#stopCommand === undefined) return;
    this.#commands.abort();
    await this.#stopCommand;
    await this.#restore();
  }

  /** Opens a stream at each client address. Returns a set that each leaves when its stream ends. */
  async #openStreams(): Promise<ReadonlySet<Monitor>> {
    const { clients, options } = this.#observer;
    const open = new Set(clients);
    for (const client of clients) {
      const opening = client.endpoint.openStream(this.#streams.signal);
      const { ended } = await withTimeout(options.clock, streamGraceMs, opening, options).catch(
        (error) => {
          throw fail("streams", `${client.name} cannot open a stream: ${describeError(error)}`, {
            likelyCause: "The proxy buffers responses, or does not pass this method on.",
            repair: "Pass streams through. In nginx, set `proxy_buffering off`.",
          });
        },
      );
      void ended.then(() => open.delete(client));
    }
    return open;
  }

  /** Waits for evidence that the command has stopped the leader. */
  async #awaitStop(): Promise<void> {
    const { nodes, options } = this.#observer;
    const leader = this.#leader;
    const hasStopped = () =>
      isDown(leader) || leader.samples.some(isStandby) || this.#findSuccessor() !== undefined;
    const hasGivenUp = () => {
      const { exitedMs = Number.POSITIVE_INFINITY, failure } = this.#stopResult ?? {};
      return options.clock.now() - exitedMs >= (failure ? maxStopDelayMs / 3 : maxStopDelayMs);
    };
    await this.#waitFor(() => hasStopped() || hasGivenUp(), options.timeoutMs);
    if (hasStopped()) return;
    const stopped = nodes.filter((node) => node !== leader && !node.samples.every(isStandby));
    const outcome = this.#stopResult === undefined ? "has not exited" : this.#stopResult.failure;
    const effect =
      stopped.length > 0 ? `stopped ${listNames(stopped)}, a standby` : "stopped nothing";
    throw new DrillEnd("inconclusive", {
      check: "stop",
      message: `the command ${outcome ? `${outcome} and ` : ""}${effect}: ${leader.name} still serves`,
      repair:
        "Make --stop act on $LEADER, which is a NAME of --node. Put the command in single quotes.",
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
      throw fail("election", `no node was elected within ${limit}`, causes.noElection);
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
    // A restore that ran before the stop command has exited could be undone by it.
    await this.#waitFor(() => this.#stopResult, timeoutMs);
    void this.#restore();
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

  #restore(): Promise<void> {
    const { deployment, options } = this.#observer;
    const { restore } = deployment;
    if (restore === undefined) return Promise.resolve();
    const { name } = this.#leader;
    this.#restoreCommand ??= withTimeout(options.clock, options.timeoutMs, (signal) =>
      restore(name, signal),
    ).then((failure) => {
      if (failure === undefined) return;
      const message = `--restore ${failure} for ${name}`;
      options.onFinding({ check: "restore", status: "warning", message });
    });
    return this.#restoreCommand;
  }

  /** Waits like `Observer.waitFor`, but ends the drill as soon as the election goes wrong. */
  #waitFor<T>(find: () => T | undefined | false, timeoutMs: number): Promise<T | undefined> {
    const findChecked = () => {
      this.#findSuccessor();
      return find();
    };
    return this.#observer.waitFor(findChecked, timeoutMs, this.#observer.options.signal);
  }

  /** Returns the node that has been elected. Throws a DrillEnd if it is the wrong one, or has failed. */
  #findSuccessor(): Monitor | undefined {
    const leader = this.#leader;
    const elected = this.#observer.nodes.filter((node) => findElection(node, node === leader));
    const [successor] = elected;
    if (successor === undefined) return undefined;
    for (const node of elected) {
      const { sentMs = 0 } = findElection(node, node === leader) ?? {};
      if (node.latest?.state === "NON_EXISTING")
        throw fail("takeover", `${node.name} was elected, but has no wallet`, causes.ownDatabase);
      if (isDown(node) || node.since(sentMs).some(isStandby))
        throw fail("takeover", `${node.name} was elected, but then stopped`, causes.crashed);
    }
    if (elected.length > 1)
      throw fail(
        "election",
        `${listNames(elected)} were elected at the same time`,
        causes.twoElected,
      );
    if (this.#candidates.includes(successor)) return successor;
    const restarted = this.#candidates.filter(({ samples }) => !samples.every(isStandby));
    if (restarted.length > 0) {
      const message = `${listNames(restarted)} stopped too, so ${successor.name} was elected`;
      const repair = "Make --stop act on $LEADER alone.";
      throw new DrillEnd("inconclusive", { check: "stop", message, repair });
    }
    const message = `${successor.name} was elected again, ahead of ${listNames(this.#candidates)}`;
    throw fail("election", message, causes.passedOver);
  }
}

function describeFailover(failover: Failover): string {
  const { from, to, downtimeMs, electionMs, takeoverMs, routingMs } = failover;
  const [election, takeover, routing] = [electionMs, takeoverMs, routingMs].map((ms) =>
    (ms / 1000).toFixed(1),
  );
  return `${from} → ${to}  down ${formatSeconds(downtimeMs, 1)}: election ${election}, takeover ${takeover}, routing ${routing}`;
}
