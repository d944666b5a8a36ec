import { mkdirSync, renameSync, rmSync, statSync, unlinkSync } from "node:fs";
import { createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { nameDigits } from "@leaderlab/lnd-node";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import { answerPayment, dial, sendPayment } from "./payment-line.ts";

/** How many payments a node accepts at once; further payers retry. */
const maxConnections = 1000;
/** How often a waiting payer checks whether another node has replaced the payee. */
const watchMs = 1000;
/**
 * A network of nodes in different processes of one machine: each accepts payments on a unix socket in the folder, named
 * after the first digits of its public key. A node that joins with the same key, as the next leader of a cluster does,
 * replaces the socket atomically; the socket of a killed node refuses connections and is ignored.
 */
export function createFolderNetwork(folder: string, clock: Clock): LightningNetwork {
  const placeOf = (identity: string) => join(folder, identity.slice(0, nameDigits));
  return {
    async join(identity, receive) {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      const place = placeOf(identity);
      const connections = new Set<Socket>();
      const server = createServer((socket) => {
        connections.add(socket);
        socket.once("close", () => connections.delete(socket));
        void answerPayment(socket, receive);
      });
      server.maxConnections = maxConnections;
      const inode = await listenAt(server, place);
      return () => {
        server.close();
        for (const socket of connections) socket.destroy();
        // Another node may have taken over the same identity meanwhile.
        if (inodeOf(place) === inode) unlinkSync(place);
      };
    },
    async find(identity) {
      const place = placeOf(identity);
      const probe = await dial(place);
      if (probe === undefined) return undefined;
      probe.destroy();
      return async (payment, signal) => {
        const before = inodeOf(place);
        const hasMoved = async (ended: AbortSignal) => {
          while (inodeOf(place) === before) await clock.sleep(watchMs, ended);
        };
        return sendPayment(place, payment, { signal, hasMoved });
      };
    },
  };
}

/**
 * Listens under a temporary name first, and then renames the socket: a server removes the name on which it listened
 * when it closes, which must not be its successor's.
 */
async function listenAt(server: Server, place: string): Promise<number> {
  const own = `${place}.new-${process.pid}`;
  rmSync(own, { force: true });
  await new Promise<void>((resolve, reject) => {
    // Stays, so that a later connection error is not unhandled.
    server.on("error", reject);
    server.listen(own, resolve);
  });
  renameSync(own, place);
  return statSync(place).ino;
}

function inodeOf(path: string): number | undefined {
  return statSync(path, { throwIfNoEntry: false })?.ino;
}
