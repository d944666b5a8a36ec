import { once } from "node:events";
import { connect } from "node:net";
import { type Clock, createSystemRandom, formatSeconds } from "@leaderlab/clock";
import { createBackendLinks } from "@leaderlab/cluster-core";
import { RaceError } from "../model/race-error.ts";
import type { LockServer } from "./lock-server.ts";

const connectTimeoutMs = 10_000;

/** Prepares links to the user's server. Rejects with a RaceError if the address is invalid or nothing listens there. */
export async function connectBackend(address: string, clock: Clock): Promise<LockServer> {
  await checkReachable(address);
  const refuse = () => Promise.reject(new RaceError("this fault needs control of the server"));
  let readCount = 0;
  return {
    ...createBackendLinks({ address, clock, random: createSystemRandom() }),
    name: "backend",
    cluster: undefined,
    // The server's data cannot be seen, so there may have been a write between any two signals.
    readVersion: () => ({ revision: ++readCount, lockVersion: 0, usesLeases: false }),
    etcd: {
      members: [],
      hasWrites: false,
      listLeases: () => [],
      listLeaseTtls: () => [],
      hasKey: () => false,
      stop: refuse,
      start: refuse,
      revokeLeases: refuse,
      deleteKeys: refuse,
      compact: refuse,
      failRequests: refuse,
    },
  };
}

/** Rejects with a RaceError if the server has gone away, which would explain why no copy works. */
export async function checkStillReachable(address: string): Promise<void> {
  await checkReachable(address).catch(() => {
    throw new RaceError(
      `no copy worked, but the backend at ${address} no longer accepts connections. Restart it, and run the race again.`,
    );
  });
}

async function checkReachable(address: string): Promise<void> {
  const [, host, digits] = /^(\[[0-9a-fA-F:]+\]|[A-Za-z0-9._-]+):(\d{1,5})$/.exec(address) ?? [];
  const port = Number(digits);
  if (host === undefined || port < 1 || port > 65_535 || !URL.canParse(`http://${address}`)) {
    // The input is not repeated, because a URL can contain a password.
    throw new RaceError(
      "the backend must be HOST:PORT, such as 127.0.0.1:6379. Give a URL to the program instead, as in redis://{backend}/0.",
    );
  }
  const socket = connect({ host: host.replace(/^\[|\]$/g, ""), port });
  try {
    await once(socket, "connect", { signal: AbortSignal.timeout(connectTimeoutMs) });
  } catch (error) {
    const { name, code } = error as NodeJS.ErrnoException;
    const reason = name === "AbortError" ? `no answer in ${formatSeconds(connectTimeoutMs)}` : code;
    throw new RaceError(
      `cannot connect to the backend at ${address} (${reason}). Start the server first, or correct the address.`,
    );
  } finally {
    socket.destroy();
  }
}
