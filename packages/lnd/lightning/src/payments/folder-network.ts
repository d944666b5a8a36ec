import { renameSync, rmSync, statSync, unlinkSync } from "node:fs";
import { createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { requirePosix } from "@leaderlab/files/system";
import { makeFolder, socketNameDigits } from "@leaderlab/lnd-node";
import { DeliveryTracker } from "../deliveries/delivery-tracker.ts";
import { Collections } from "../htlc/collections.ts";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import { PaymentFailures } from "../htlc/payment-failures.ts";
import { dial, handlePayment, sendPayment } from "./payment-socket.ts";

/** How many payments a node accepts concurrently. Further payers retry. */
const maxConnections = 1000;
/** How often a waiting payer checks whether another node has replaced the payee. */
const pollIntervalMs = 1000;

/**
 * Creates a network for nodes in different processes on one machine. Each node listens on a unix
 * socket in `folder`, named after the start of its public key. A node that joins with the same key,
 * such as a cluster's next leader, replaces the socket atomically. The socket of a killed node
 * refuses connections and is ignored.
 *
 * If a payee disappears, the payer or its successor retries the attempt every second with the same
 * id. The payee recognizes that id from its database, so it is never paid twice.
 */
export function createFolderNetwork(folder: string, clock: Clock): LightningNetwork {
  const socketPath = (identity: string) => join(folder, identity.slice(0, socketNameDigits));
  return {
    directPayments: true,
    failures: new PaymentFailures(),
    collections: new Collections(),
    deliveries: new DeliveryTracker(),
    async join(identity, receive) {
      requirePosix("a Lightning network in a folder");
      createNetworkFolder(folder);
      const path = socketPath(identity);
      const connections = new Set<Socket>();
      const server = createServer((socket) => {
        connections.add(socket);
        socket.once("close", () => connections.delete(socket));
        void handlePayment(socket, receive, clock);
      });
      server.maxConnections = maxConnections;
      const inode = await listenAt(server, path);
      return () => {
        server.close();
        for (const socket of connections) socket.destroy();
        // Another node may have taken over this identity in the meantime.
        if (getInode(path) === inode) tryUnlink(path);
      };
    },
    async find(identity) {
      const path = socketPath(identity);
      const probe = await dial(path);
      if (probe === undefined) return undefined;
      probe.destroy();
      return async (payment, signal) => {
        const originalInode = getInode(path);
        const waitUntilReplaced = async (stopPolling: AbortSignal) => {
          while (getInode(path) === originalInode) await clock.sleep(pollIntervalMs, stopPolling);
        };
        return sendPayment(path, payment, { signal, waitUntilReplaced });
      };
    },
  };
}

/**
 * Listens under a temporary name and then renames the socket. A closing server unlinks the name
 * that it listened on, so listening on the final name would delete its successor's socket.
 */
async function listenAt(server: Server, path: string): Promise<number> {
  const temporaryPath = `${path}.new-${process.pid}`;
  rmSync(temporaryPath, { force: true });
  await new Promise<void>((resolve, reject) => {
    // This listener stays, so that a later server error does not crash the process.
    server.on("error", reject);
    server.listen(temporaryPath, resolve);
  });
  try {
    const { ino } = statSync(temporaryPath);
    renameSync(temporaryPath, path);
    return ino;
  } catch (error) {
    server.close();
    throw error;
  }
}

/** Returns undefined if the path is missing or cannot be examined. */
function getInode(path: string): number | undefined {
  try {
    return statSync(path).ino;
  } catch {
    return undefined;
  }
}

function tryUnlink(path: string): void {
  try {
    unlinkSync(path);
  } catch {
    // A leftover socket is harmless. It refuses connections, like the socket of a killed node.
  }
}

function createNetworkFolder(folder: string): void {
  try {
    makeFolder(folder);
  } catch (error) {
    const reason = (error as Error).message;
    throw Object.assign(error as Error, {
      message: `unable to create the Lightning network's folder: ${reason}. Choose another folder.`,
    });
  }
}
