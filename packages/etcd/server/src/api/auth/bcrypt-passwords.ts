import { createRequire } from "node:module";
import { Worker } from "node:worker_threads";
import { EtcdError } from "@leaderlab/etcd-core";
import { RpcError } from "@leaderlab/rpc";

/** Hashes and verifies passwords. */
export interface Passwords {
  /** Hashes a password. Rejects with `passwordTooLong` if it exceeds 72 bytes. */
  hash(password: string): Promise<string>;
  /** Returns whether the password matches. A malformed hash never matches. */
  matches(password: string, hash: string): Promise<boolean>;
  /** Stops the worker thread and rejects pending operations. */
  stop(): void;
}

/** bcrypt's range of costs; each step doubles the time. */
export const bcryptCosts = { min: 4, max: 31, default: 10 } as const;

/** The queue limit. Further requests are rejected with RESOURCE_EXHAUSTED. */
const maxPending = 1000;

/** bcrypt ignores anything beyond this length, and Go's implementation rejects it. */
const maxPasswordBytes = 72;

/** Plain JavaScript, since a worker cannot load TypeScript sources. */
const workerCode = `
  const { parentPort, workerData } = require("node:worker_threads");
  const bcrypt = require(workerData.bcrypt);
  parentPort.on("message", ({ id, password, hash, cost }) => {
    const result = hash === undefined ? bcrypt.hashSync(password, cost) : bcrypt.compareSync(password, hash);
    parentPort.postMessage({ id, result });
  });
`;

interface Task {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

/**
 * Runs bcrypt on a worker thread, because one hash at cost 10 would block the event loop for about
 * 60 ms. The worker starts on first use, and does not keep the process alive while idle.
 */
export function createBcryptPasswords(cost: number): Passwords {
  const tasks = new Map<number, Task>();
  let worker: Worker | undefined;
  let lastId = 0;

  const terminate = (error: Error) => {
    void worker?.terminate();
    worker = undefined;
    for (const { reject } of tasks.values()) reject(error);
    tasks.clear();
  };
  const start = () => {
    const newWorker = new Worker(workerCode, {
      eval: true,
      execArgv: [],
      workerData: { bcrypt: createRequire(import.meta.url).resolve("bcryptjs") },
    });
    newWorker.on("message", ({ id, result }: { id: number; result: unknown }) => {
      tasks.get(id)?.resolve(result);
      tasks.delete(id);
      if (tasks.size === 0) newWorker.unref();
    });
    newWorker.on("error", (error: Error) => newWorker === worker && terminate(error));
    return newWorker;
  };
  const run = (task: { password: string; hash?: string; cost?: number }): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (tasks.size >= maxPending) {
        reject(new RpcError("RESOURCE_EXHAUSTED", "too many passwords are being checked"));
        return;
      }
      worker ??= start();
      lastId += 1;
      tasks.set(lastId, { resolve, reject });
      worker.ref();
      worker.postMessage({ id: lastId, ...task });
    });

  return {
    async hash(password) {
      if (Buffer.byteLength(password) > maxPasswordBytes) throw new EtcdError("passwordTooLong");
      return String(await run({ password, cost }));
    },
    async matches(password, hash) {
      if (!/^\$2[aby]?\$\d\d\$.{53}$/.test(hash)) return false;
      return (await run({ password, hash })) === true;
    },
    stop: () => terminate(new RpcError("UNAVAILABLE", "etcdserver: server stopped")),
  };
}
