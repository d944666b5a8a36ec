import { type KeyValue, type PostgresStatement, SortedEntries } from "@leaderlab/lnd-node/postgres";

/** Values by latin1 key. Undefined stands for a deleted row. */
export type Writes = Map<string, Buffer | undefined>;

/** An error that the server sends to a client. */
export class SqlError extends Error {
  override readonly name = "SqlError";
  readonly severity: "ERROR" | "FATAL";
  /** The SQLSTATE. */
  readonly code: string;

  constructor(severity: SqlError["severity"], code: string, message: string) {
    super(message);
    this.severity = severity;
    this.code = code;
  }
}

interface Transaction {
  /** The rows as they were when it began. */
  readonly snapshot: SortedEntries;
  /** The keys that other transactions have changed since. */
  readonly changed: Set<string>;
  readonly reads: Set<string>;
  readonly writes: Writes;
}

/**
 * The data of a simulated Postgres. A transaction reads a snapshot, and fails to commit its writes if
 * another one has meanwhile changed a row that it selected or wrote.
 */
export class PostgresTables {
  readonly #names = new Set<string>();
  /** The open transaction of each session. */
  readonly #transactions = new Map<object, Transaction>();
  readonly #onCommit: ((writes: Writes) => void) | undefined;
  /** The rows of all tables. A key begins with the name of its table's database. */
  #rows: SortedEntries;

  /** `onCommit` receives the writes of each transaction that has any. */
  constructor(rows: readonly KeyValue[] = [], onCommit?: (writes: Writes) => void) {
    const entries = rows.map(({ key, value }) => [key.toString("latin1"), value] as const);
    this.#rows = SortedEntries.from(new Map(entries));
    this.#onCommit = onCommit;
  }

  get names(): readonly string[] {
    return [...this.#names];
  }

  /** Runs a statement of a session and returns its rows. Throws a `SqlError`. */
  run(session: object, statement: PostgresStatement): readonly KeyValue[] {
    if ("table" in statement) return this.#query(session, statement);
    if (statement.kind === "begin") this.#transactions.set(session, this.#begin());
    else if (statement.kind === "commit") this.#commit(session);
    else this.#transactions.delete(session);
    return [];
  }

  #begin(): Transaction {
    return { snapshot: this.#rows, changed: new Set(), reads: new Set(), writes: new Map() };
  }

  #query(
    session: object,
    statement: Extract<PostgresStatement, { readonly table: string }>,
  ): readonly KeyValue[] {
    const { kind, table } = statement;
    if (kind !== "create" && !this.#names.has(table))
      throw new SqlError("ERROR", "42P01", `relation "${table}" does not exist`);
    const { snapshot, reads, writes } = this.#transactions.get(session) ?? this.#begin();
    switch (statement.kind) {
      case "select":
        return statement.keys.flatMap((key) => {
          reads.add(key.toString("latin1"));
          const value = snapshot.getSync(key);
          return value === undefined ? [] : [{ key, value }];
        });
      case "scan":
        return snapshot.scanSync(statement.start, statement.end, statement);
      case "upsert":
        for (const { key, value } of statement.rows) writes.set(key.toString("latin1"), value);
        return [];
      case "delete":
        for (const key of statement.keys) writes.set(key.toString("latin1"), undefined);
        return [];
      case "create":
        this.#names.add(table);
        return [];
    }
  }

  #commit(session: object): void {
    const transaction = this.#transactions.get(session);
    this.#transactions.delete(session);
    if (transaction === undefined || transaction.writes.size === 0) return;
    const { changed, reads, writes } = transaction;
    if ([...changed].some((name) => reads.has(name) || writes.has(name))) {
      throw new SqlError("ERROR", "40001", "could not serialize access due to concurrent update");
    }
    for (const other of this.#transactions.values()) {
      for (const name of writes.keys()) other.changed.add(name);
    }
    this.#rows = this.#rows.with(writes);
    this.#onCommit?.(writes);
  }
}
