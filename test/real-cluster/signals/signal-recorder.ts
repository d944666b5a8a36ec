import { withTimeout } from "@leaderlab/clock";
import type { TestProcess } from "../../harness/child-process.ts";
import { query } from "../fenced-database.ts";
import { clock } from "../wait-for.ts";

/** What one process of lnd has left behind. */
export interface Situation {
  readonly exitCode: number | null;
  /** Its distinct log lines, in order, without those that a node logs when it starts and stops normally. */
  readonly log: readonly string[];
  /** The errors with which it has answered calls. */
  readonly replies?: readonly string[];
  /** Whether each table or sequence has ever had a row, by its qualified name. */
  readonly relations?: Readonly<Record<string, boolean>>;
  /** The top-level buckets in `channeldb_kv`. */
  readonly buckets?: readonly string[];
  /** The login that holds the fence. */
  readonly holder?: unknown;
  /** Which of the key prefixes that our scripts look for exist in etcd. */
  readonly keys?: readonly string[];
}

interface Observations {
  /** Ends a process that would keep running. */
  readonly stop?: NodeJS.Signals;
  /** A superuser's DSN, if the tables matter. */
  readonly dsn?: string;
  readonly replies?: readonly (string | undefined)[];
  readonly keys?: readonly string[];
}

const maxLineLength = 320;
const exitTimeoutMs = 120_000;

/** Collects situations. The first one is the baseline, and keeps its whole log. */
export class SignalRecorder {
  readonly situations: Record<string, Situation> = {};
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Waits for the process to exit, and records it. */
  async add(name: string, lnd: TestProcess, { stop, dsn, replies, keys }: Observations = {}) {
    const { code } = await withTimeout(clock, exitTimeoutMs, stop ? lnd.kill(stop) : lnd.ended);
    const baseline = new Set(Object.values(this.situations)[0]?.log);
    this.situations[name] = {
      exitCode: code,
      log: this.#normalize(lnd.output.split("\n")).filter((line) => !baseline.has(line)),
      ...(replies && { replies: this.#normalize(replies.filter((reply) => reply !== undefined)) }),
      ...(dsn && (await readTables(dsn))),
      ...(keys && { keys }),
    };
    console.error(`${name}: exit code ${code}`);
  }

  /** Removes what differs between runs, stack traces, and repeated lines. */
  #normalize(lines: readonly string[]): string[] {
    const masked = lines
      .filter((line) => /^ ?\S/.test(line) && !/^(github\.com|runtime)\b/.test(line))
      .map((line) =>
        line
          .replace(/^\d{4}-\S+ \S+ /, "")
          .replaceAll(this.#folder, "FOLDER")
          .replace(/127\.0\.0\.1:\d+/g, "ADDRESS")
          .replace(/\b[0-9a-f]{16,}\b/g, "HEX")
          .replace(/\b[\d.]+[mµn]?s\b/g, "DURATION")
          .replace(/(height[ =:]+)\d+/gi, "$1N"),
      )
      // The cause of an error is at its end.
      .map((line) =>
        line.length > maxLineLength
          ? `${line.slice(0, maxLineLength / 2)}…${line.slice(-maxLineLength / 2)}`
          : line,
      );
    return [...new Set(masked)];
  }
}

async function readTables(
  dsn: string,
): Promise<Pick<Situation, "relations" | "buckets" | "holder">> {
  const relations = await query(
    dsn,
    `SELECT nspname || '.' || relname AS name, pg_relation_size(pg_class.oid) > 0 AS is_used
     FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
     WHERE relkind IN ('r', 'S') AND nspname !~ '^(pg_|information_schema|lnd_fence)' ORDER BY 1`,
  );
  const buckets = await query(
    dsn,
    "SELECT encode(key, 'escape') AS name FROM channeldb_kv WHERE parent_id IS NULL ORDER BY 1",
  ).catch(() => []);
  const [status] = await query(dsn, "SELECT login FROM lnd_fence.status WHERE holds_fence");
  return {
    holder: status?.["login"],
    relations: Object.fromEntries(relations.map(({ name, is_used }) => [name, is_used])),
    buckets: buckets.map(({ name }) => String(name)),
  };
}
