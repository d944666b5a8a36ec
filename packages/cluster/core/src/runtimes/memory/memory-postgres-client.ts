import type { ConnectPostgres, KeyValue, PostgresConnection } from "@leaderlab/lnd-node/postgres";
import type { ConnectionEnd, NetworkHost } from "./memory-connection.ts";
import type { MemoryNetwork } from "./memory-network.ts";
import type { PostgresResponse } from "./memory-postgres.ts";

/** Returns the function with which a process connects to a `MemoryPostgres`. */
export function createMemoryPostgresClient(
  network: MemoryNetwork,
  process: NetworkHost,
): ConnectPostgres {
  return ({ host, port }, signal) =>
    new Promise((resolve, reject) => {
      const cancel = network.dial(process, `${host}:${port}`, {
        onOpen: (end) => resolve(toConnection(end)),
        onRefused: () => reject(Object.assign(new Error("refused"), { code: "ECONNREFUSED" })),
      });
      signal.addEventListener("abort", () => {
        cancel();
        reject(signal.reason);
      });
    });
}

function toConnection(end: ConnectionEnd): PostgresConnection {
  const pending: { resolve(rows: readonly KeyValue[]): void; reject(error: Error): void }[] = [];
  let lostBy: Error | undefined;
  const close = (error = new Error("the connection is closed")) => {
    lostBy ??= error;
    end.close();
    for (const { reject } of pending.splice(0)) reject(lostBy);
  };
  end.onClose = () => close();
  end.onMessage = (message) => {
    const response = message as PostgresResponse;
    if ("rows" in response) pending.shift()?.resolve(response.rows);
    else if (response.error.severity === "FATAL") close(response.error);
    else pending.shift()?.reject(response.error);
  };
  return {
    run: (statement) =>
      new Promise((resolve, reject) => {
        if (lostBy !== undefined) throw lostBy;
        pending.push({ resolve, reject });
        end.send(statement);
      }),
    close: () => close(),
  };
}
