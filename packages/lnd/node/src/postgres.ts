export { DatabaseFence } from "./db/database-fence.ts";
export type { KeyValue } from "./db/key-value-store.ts";
export { selectPaymentsStore } from "./db/native-sql.ts";
export { openPostgresBackend } from "./db/postgres-backend.ts";
export type {
  ConnectPostgres,
  PostgresConnection,
  PostgresStatement,
} from "./db/postgres-connection.ts";
export { adminShutdownError } from "./db/postgres-failure.ts";
export { SortedEntries } from "./db/sorted-entries.ts";
