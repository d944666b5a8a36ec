import { type KeyValue, type PostgresStatement, scanMap } from "@leaderlab/lnd-node/postgres";

/** Values by latin1 key. Undefined stands for a row that does not exist. */
type Rows = Map<string, Buffer | undefined>;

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

/** What one open transaction knows about one table. */
interface TableView {
  /** The values that rows had before other transactions changed them. */
  readonly snapshot: Rows;
  readonly reads: Set<string>;
  readonly writes: Rows;
}

type Transaction = Map<string, TableView>;

/**
 * The data of a simulated Postgres. A transaction reads a snapshot, and fails to commit its writes if
 * another one has meanwhile changed a row that it selected or wrote.
 */
export class PostgresTables {
  readonly #tables = new Map<string, Map<string, Buffer>>();
  /** The open transaction of each session. */
  readonly #transactions = new Map<object, Transaction>();

  get names(): readonly string[] {
    return [...this.#tables.keys()];
  }

  /** Runs a statement of a session and returns its rows. Throws a `SqlError`. */
  run(session: object, statement: PostgresStatement): readonly KeyValue[] {
    if (statement.kind === "create") {
      if (!this.#tables.has(statement.table)) this.#tables.set(statement.table, new Map());
    } else if ("table" in statement) return this.#query(session, statement);
    else if (statement.kind === "begin") this.#transactions.set(session, new Map());
    else if (statement.kind === "commit") this.#commit(session);
    else this.#transactions.delete(session);
    return [];
  }

  #query(
    session: object,
    statement: Extract<PostgresStatement, { readonly table: string }>,
  ): readonly KeyValue[] {
    const rows = this.#getRows(statement.table);
    const transaction = this.#transactions.get(session) ?? new Map();
    const { snapshot, reads, writes } = getView(transaction, statement.table);
    switch (statement.kind) {
      case "select":
        return statement.keys.flatMap((key) => {
          const name = key.toString("latin1");
          reads.add(name);
          const value = (snapshot.has(name) ? snapshot : rows).get(name);
          return value === undefined ? [] : [{ key, value }];
        });
      case "scan": {
        const visible = snapshot.size === 0 ? rows : applyChanges(new Map(rows), snapshot);
        return scanMap(visible, statement.start, statement.end, statement);
      }
      case "upsert":
        for (const { key, value } of statement.rows) writes.set(key.toString("latin1"), value);
        return [];
      case "delete":
        for (const key of statement.keys) writes.set(key.toString("latin1"), undefined);
        return [];
      case "create":
        return [];
    }
  }

  #commit(session: object): void {
    const views = [...(this.#transactions.get(session) ?? [])];
    this.#transactions.delete(session);
    if (views.every(([, { writes }]) => writes.size === 0)) return;
    if (views.some(([, view]) => hasConflict(view))) {
      throw new SqlError("ERROR", "40001", "could not serialize access due to concurrent update");
    }
    for (const [table, { writes }] of views) {
      const rows = this.#getRows(table);
      for (const other of this.#transactions.values()) {
        const { snapshot } = getView(other, table);
        for (const name of writes.keys()) {
          if (!snapshot.has(name)) snapshot.set(name, rows.get(name));
        }
      }
      applyChanges(rows, writes);
    }
  }

  #getRows(table: string): Map<string, Buffer> {
    const rows = this.#tables.get(table);
    if (rows !== undefined) return rows;
    throw new SqlError("ERROR", "42P01", `relation "${table}" does not exist`);
  }
}

function getView(transaction: Transaction, table: string): TableView {
  const view = transaction.get(table) ?? {
    snapshot: new Map(),
    reads: new Set(),
    writes: new Map(),
  };
  transaction.set(table, view);
  return view;
}

function hasConflict({ snapshot, reads, writes }: TableView): boolean {
  return [...snapshot.keys()].some((name) => reads.has(name) || writes.has(name));
}

function applyChanges(rows: Map<string, Buffer>, changes: Rows): Map<string, Buffer> {
  for (const [name, value] of changes) {
    if (value === undefined) rows.delete(name);
    else rows.set(name, value);
  }
  return rows;
}
