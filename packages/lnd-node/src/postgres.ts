// What a simulated Postgres needs in order to serve nodes. It also runs in a browser.

export type { KeyValue } from "./db/key-value-store.ts";
export { openPostgresBackend } from "./db/postgres-backend.ts";
export type {
  ConnectPostgres,
  PostgresConnection,
  PostgresError,
  PostgresStatement,
} from "./db/postgres-connection.ts";
export { scanMap } from "./db/scan-map.ts";
