import { createRequire } from "node:module";
import { Worker } from "node:worker_threads";
import { EtcdError } from "@leaderlab/etcd-core";
import { RpcError } from "@leaderlab/rpc";

/** Hashes passwords and compares them. */
export interface Passwords {
  /** Rejects with `passwordTooLong` beyond 72 bytes. */
  hash(password: string): Promise<string>;
  /** Also false for an invalid hash. */
  matches(password: string, hash: string): Promise<boolean>;
  /** Frees its resources; pending work is refused. */
  stop(): void;
}

/** bcrypt's range of costs; each step doubles the time. */
export const bcryptCosts = { min: 4, max: 31, default: 10 } as const;

/** How many passwords may wait; one more is refused with RESOURCE_EXHAUSTED. */
const maxWaiting = 1000;

/** What bcrypt uses; Go's refuses to hash more. */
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
 * bcrypt on its own thread: a cost of 10 takes some 60 ms, during which the store must keep running. The thread starts
 * with the first password and handles one at a time; while idle it keeps no process alive.
 */
export function createBcryptPasswords(cost: number): Passwords {
  const tasks = new Map<number, Task>();
  let worker: Worker | undefined;
  let lastId = 0;

  const end = (error: Error) => {
    void worker?.terminate();
    worker = undefined;
    for (const { reject } of tasks.values()) reject(error);
    tasks.clear();
  };
  const start = () => {
    const started = new Worker(workerCode, {
      eval: true,
      execArgv: [],
      workerData: { bcrypt: createRequire(import.meta.url).resolve("bcryptjs") },
    });
    started.on("message", ({ id, result }: { id: number; result: unknown }) => {
      tasks.get(id)?.resolve(result);
      tasks.delete(id);
      if (tasks.size === 0) started.unref();
    });
    started.on("error", (error) => started === worker && end(error));
    return started;
  };
  const run = (task: { password: string; hash?: string; cost?: number }): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (tasks.size >= maxWaiting) {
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
    stop: () => end(new RpcError("UNAVAILABLE", "etcdserver: server stopped")),
  };
}
