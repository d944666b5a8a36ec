import type { Awaitable } from "@leaderlab/rpc";
import { errorMessage } from "../../common/log.ts";
import {
  type Exchange,
  type HttpHandler,
  onGet,
  plainText,
  plainTextNoSniff,
  send,
  sendError,
} from "./exchange.ts";

/** What the health of a server depends on. */
export interface HealthSource {
  /** The names of the active alarms: NOSPACE, CORRUPT. */
  alarms(): readonly string[];
  /** Reads a key; throws when the store cannot be read. */
  read(): void;
  /** Reads a key as a quorum has it; throws or rejects when that fails. */
  confirmedRead(): Awaitable<void>;
  readonly hasLeader: boolean;
  readonly isLearner: boolean;
}

/** Receives the result of each check, for metrics. */
export interface HealthObserver {
  health(isHealthy: boolean): void;
  check(type: CheckType, name: string, isHealthy: boolean): void;
}

/** Live: the process serves. Ready: the cluster does. */
export type CheckType = "livez" | "readyz";

/** The reason for a failure, or nothing. */
type Check = () => Awaitable<string | undefined>;

/**
 * /health with its parameters, /livez and /readyz with theirs, and a path for each of their checks.
 *
 * Mirrors: etcd server/etcdserver/api/etcdhttp/health.go.
 */
export function healthEndpoints(
  source: HealthSource,
  observer: HealthObserver,
): ReadonlyMap<string, HttpHandler> {
  const read: Check = () => problemOf(source.read);
  const confirmedRead: Check = () => problemOf(source.confirmedRead);
  const isCorrupt: Check = () =>
    source.alarms().includes("CORRUPT") ? "alarm activated: CORRUPT" : undefined;
  const checks: Readonly<Record<CheckType, Readonly<Record<string, Check>>>> = {
    livez: { serializable_read: read },
    readyz: {
      data_corruption: isCorrupt,
      serializable_read: read,
      linearizable_read: confirmedRead,
      non_learner: () => (source.isLearner ? "not supported for learner" : undefined),
    },
  };
  const handlers = new Map<string, HttpHandler>();
  handlers.set(
    "/health",
    onGet((exchange) => void answerHealth(exchange, source, observer)),
  );
  for (const type of ["livez", "readyz"] as const) {
    const run = async (exchange: Exchange, names: readonly string[]) => {
      const results: CheckResult[] = [];
      for (const name of names) {
        const problem = await checks[type][name]?.();
        observer.check(type, name, problem === undefined);
        results.push({ name, problem });
      }
      answerChecks(exchange, results);
    };
    const names = Object.keys(checks[type]);
    handlers.set(
      `/${type}`,
      onGet((exchange) => {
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
        onGet((exchange) => void run(exchange, [name])),
      );
    }
  }
  return handlers;
}

async function answerHealth(
  exchange: Exchange,
  source: HealthSource,
  observer: HealthObserver,
): Promise<void> {
  const { query } = exchange;
  const isSerializable = query.get("serializable") === "true";
  const excluded = query.getAll("exclude");
  const reason = (await healthProblem(source, excluded, isSerializable)) ?? "";
  const isHealthy = reason === "";
  observer.health(isHealthy);
  const body = JSON.stringify({ health: String(isHealthy), reason });
  if (isHealthy) send(exchange, 200, plainText, body);
  else sendError(exchange, 503, body);
}

async function healthProblem(
  source: HealthSource,
  excluded: readonly string[],
  isSerializable: boolean,
): Promise<string | undefined> {
  const alarm = source.alarms().find((name) => !excluded.includes(name));
  if (alarm !== undefined) return `ALARM ${alarm}`;
  if (!isSerializable && !source.hasLeader) return "RAFT NO LEADER";
  const problem = await problemOf(isSerializable ? source.read : source.confirmedRead);
  return problem && `RANGE ERROR:${problem}`;
}

interface CheckResult {
  readonly name: string;
  readonly problem: string | undefined;
}

function answerChecks(exchange: Exchange, results: readonly CheckResult[]): void {
  const lines = results.map(({ name, problem }) =>
    problem === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${problem}\n`,
  );
  if (results.some(({ problem }) => problem !== undefined)) {
    sendError(exchange, 503, lines.join(""));
    return;
  }
  const details = exchange.query.has("verbose") ? lines.join("") : "";
  send(exchange, 200, plainTextNoSniff, `${details}ok\n`);
}

async function problemOf(work: () => Awaitable<void>): Promise<string | undefined> {
  try {
    await work();
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}
