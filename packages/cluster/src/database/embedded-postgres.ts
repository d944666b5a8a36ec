import type { AddressInfo } from "node:net";

/** A Postgres of this process, in memory. */
export interface EmbeddedPostgres {
  /** For `--db.postgres.dsn`. */
  readonly dsn: string;
  /** Closes its port. The data is lost. */
  stop(): Promise<void>;
}

/** The npm packages that it is made of. Whoever installs leaderlab adds them when they are needed. */
export const pglitePackages = [
  "@electric-sql/pglite@0.5.14",
  "@electric-sql/pglite-socket@0.2.17",
] as const;

/** A package that leaderlab needs for a part of its work only is not installed. */
export class MissingPackageError extends Error {
  override readonly name = "MissingPackageError";
}

/** The maximum number of connections. */
const maxConnections = 200;

/**
 * Starts PostgreSQL as PGlite, in memory and in this process, for nodes that connect over a socket on 127.0.0.1. It has
 * one session, which runs one transaction after the other: what would conflict on a real server waits here. Rejects
 * with Node's error when the port is in use (0 picks a free one), and with a {@link MissingPackageError}.
 */
export async function startEmbeddedPostgres(port = 0): Promise<EmbeddedPostgres> {
  const [{ PGlite }, { PGLiteSocketServer }] = await loadPglite();
  const db = await PGlite.create();
  const server = new PGLiteSocketServer({ db, host: "127.0.0.1", port, maxConnections });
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
  const { port: chosen } = await listening;
  return {
    dsn: `postgres://postgres@127.0.0.1:${chosen}/postgres?sslmode=disable`,
    async stop() {
      await server.stop();
      await db.close();
    },
  };
}

/** Its megabytes are loaded only when they are needed. */
async function loadPglite() {
  try {
    return await Promise.all([
      import("@electric-sql/pglite"),
      import("@electric-sql/pglite-socket"),
    ]);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_MODULE_NOT_FOUND") throw error;
    throw new MissingPackageError(
      `a Postgres in memory needs two more packages; install them where leaderlab is: npm install ${pglitePackages.join(" ")}`,
      { cause: error },
    );
  }
}
