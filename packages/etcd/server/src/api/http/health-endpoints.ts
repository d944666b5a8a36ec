import type { Awaitable } from "@leaderlab/rpc";
import { errorMessage } from "../../common/log.ts";
import {
  type Exchange,
  getOnly,
  type HttpHandler,
  plainText,
  plainTextNoSniff,
  send,
  sendError,
} from "./exchange.ts";

/** The server state that health checks inspect. */
export interface HealthSource {
  /** The names of the active alarms: NOSPACE, CORRUPT. */
  alarms(): readonly string[];
  /** Performs a serializable read, and throws if it fails. */
  read(): void;
  /** Performs a linearizable read, and throws or rejects if it fails. */
  linearizableRead(): Awaitable<void>;
  readonly hasLeader: boolean;
  readonly isLearner: boolean;
}

/** Receives the result of each check, for metrics. */
export interface HealthObserver {
  health(isHealthy: boolean): void;
  check(type: CheckType, name: string, isHealthy: boolean): void;
}

/** `livez` checks that the process is serving, and `readyz` that the cluster is. */
export type CheckType = "livez" | "readyz";

/** Returns the reason for a failure, or undefined on success. */
type Check = () => Awaitable<string | undefined>;

/**
 * Returns the handlers for /health, /livez and /readyz, and for individual checks such as
 * /readyz/linearizable_read.
 *
 * Mirrors: etcd server/etcdserver/api/etcdhttp/health.go.
 */
export function healthEndpoints(
  source: HealthSource,
  observer: HealthObserver,
): ReadonlyMap<string, HttpHandler> {
  const read: Check = () => runCheck(source.read);
  const linearizableRead: Check = () => runCheck(source.linearizableRead);
  const checkCorruption: Check = () =>
    source.alarms().includes("CORRUPT") ? "alarm activated: CORRUPT" : undefined;
  const checks: Readonly<Record<CheckType, Readonly<Record<string, Check>>>> = {
    livez: { serializable_read: read },
    readyz: {
      data_corruption: checkCorruption,
      serializable_read: read,
      linearizable_read: linearizableRead,
      non_learner: () => (source.isLearner ? "not supported for learner" : undefined),
    },
  };
  const handlers = new Map<string, HttpHandler>();
  handlers.set(
    "/health",
    getOnly((exchange) => void serveHealth(exchange, source, observer)),
  );
  for (const type of ["livez", "readyz"] as const) {
    const run = async (exchange: Exchange, names: readonly string[]) => {
      const results: CheckResult[] = [];
      for (const name of names) {
        const failure = await checks[type][name]?.();
        observer.check(type, name, failure === undefined);
        results.push({ name, failure });
      }
      sendCheckResults(exchange, results);
    };
    const names = Object.keys(checks[type]);
    handlers.set(
      `/${type}`,
      getOnly((exchange) => {
        const excluded = exchange.query.getAll("exclude");
        void run(
          exchange,
          names.filter((name) => !excluded.includes(name)),
        );
      }),
    );
    for (const name of names) {
      handlers.set(
        `/${type}/${name}`,
        getOnly((exchange) => void run(exchange, [name])),
      );
    }
  }
  return handlers;
}

async function serveHealth(
  exchange: Exchange,
  source: HealthSource,
  observer: HealthObserver,
): Promise<void> {
  const { query } = exchange;
  const isSerializable = query.get("serializable") === "true";
  const excluded = query.getAll("exclude");
  const reason = (await findHealthFailure(source, excluded, isSerializable)) ?? "";
  const isHealthy = reason === "";
  observer.health(isHealthy);
  const body = JSON.stringify({ health: String(isHealthy), reason });
  if (isHealthy) send(exchange, 200, plainText, body);
  else sendError(exchange, 503, body);
}

async function findHealthFailure(
  source: HealthSource,
  excluded: readonly string[],
  isSerializable: boolean,
): Promise<string | undefined> {
  const alarm = source.alarms().find((name) => !excluded.includes(name));
  if (alarm !== undefined) return `ALARM ${alarm}`;
  if (!isSerializable && !source.hasLeader) return "RAFT NO LEADER";
  const failure = await runCheck(isSerializable ? source.read : source.linearizableRead);
  return failure && `RANGE ERROR:${failure}`;
}

interface CheckResult {
  readonly name: string;
  readonly failure: string | undefined;
}

function sendCheckResults(exchange: Exchange, results: readonly CheckResult[]): void {
  const lines = results.map(({ name, failure }) =>
    failure === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${failure}\n`,
  );
  if (results.some(({ failure }) => failure !== undefined)) {
    sendError(exchange, 503, lines.join(""));
    return;
  }
  const details = exchange.query.has("verbose") ? lines.join("") : "";
  send(exchange, 200, plainTextNoSniff, `${details}ok\n`);
}

async function runCheck(work: () => Awaitable<void>): Promise<string | undefined> {
  try {
    await work();
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}
