import { PGlite } from "@electric-sql/pglite";
import { PGLiteSocketServer } from "@electric-sql/pglite-socket";

/** A Postgres server for a test. */
export interface TestPostgres extends AsyncDisposable {
  readonly dsn: string;
}

/** Returns the server in LEADERLAB_TEST_POSTGRES, or starts an empty one in this process. */
export async function startTestPostgres(): Promise<TestPostgres> {
  const externalDsn = process.env["LEADERLAB_TEST_POSTGRES"];
  if (externalDsn !== undefined) return { dsn: externalDsn, [Symbol.asyncDispose]: async () => {} };
  const db = await PGlite.create();
  const server = new PGLiteSocketServer({ db, host: "127.0.0.1", port: 0, maxConnections: 20 });
  await server.start();
  return {
    dsn: `postgres://postgres@${server.getServerConn()}/postgres`,
    [Symbol.asyncDispose]: async () => {
      await server.stop();
      await db.close();
    },
  };
}
