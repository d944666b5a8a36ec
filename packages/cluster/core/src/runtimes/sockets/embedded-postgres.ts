import type { AddressInfo } from "node:net";

/** An in-process, in-memory Postgres. */
export interface EmbeddedPostgres {
  /** The connection string to pass as `--db.postgres.dsn`. */
  readonly dsn: string;
  /** Stops the server and discards its data. */
  stop(): Promise<void>;
}

/** The npm packages that provide the embedded Postgres. Users install the first; the second is bundled. */
export const pglitePackages = [
  "@electric-sql/pglite@0.6.4",
  "@electric-sql/pglite-socket@0.3.5",
] as const;

/** Thrown when an optional dependency is not installed. */
export class MissingPackageError extends Error {
  override readonly name = "MissingPackageError";
}

const maxConnections = 200;

/**
 * Starts an in-memory PGlite server on 127.0.0.1. It has a single session, so transactions that
 * would conflict on a real server are serialized instead. Rejects with a
 * {@link MissingPackageError} if PGlite is not installed.
 */
export async function startEmbeddedPostgres(): Promise<EmbeddedPostgres> {
  const [{ PGlite }, { PGLiteSocketServer }] = await loadPglite();
  const db = await PGlite.create();
  const server = new PGLiteSocketServer({ db, host: "127.0.0.1", port: 0, maxConnections });
  const listening = new Promise<AddressInfo>((resolve) => {
    server.addEventListener("listening", (event) =>
      resolve((event as CustomEvent<AddressInfo>).detail),
    );
  });
  try {
    await server.start();
  } catch (error) {
    await db.close();
    throw error;
  }
  const { port: boundPort } = await listening;
  return {
    dsn: `postgres://postgres@127.0.0.1:${boundPort}/postgres?sslmode=disable`,
    async stop() {
      await server.stop();
      await db.close();
    },
  };
}

/** Loads PGlite lazily, since it is large and optional. */
async function loadPglite() {
  try {
    return await Promise.all([
      import("@electric-sql/pglite"),
      import("@electric-sql/pglite-socket"),
    ]);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_MODULE_NOT_FOUND") throw error;
    throw new MissingPackageError(
      `a Postgres in memory needs one more package; install it where leaderlab is: npm install ${pglitePackages[0]}`,
      { cause: error },
    );
  }
}
