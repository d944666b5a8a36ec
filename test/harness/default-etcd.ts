import { execFileSync } from "node:child_process";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { startEtcdProcess, targetName } from "./etcd-target.ts";
import { freePort } from "./free-port.ts";

/** An etcd with default settings: no TLS, 128 operations per transaction, 1.5 MiB per request. */
export interface DefaultEtcd extends AsyncDisposable {
  readonly rpc: RpcClient;
  /** `127.0.0.1:PORT` */
  readonly address: string;
  /** `http://127.0.0.1:PORT` */
  readonly baseUrl: string;
  /** Stops the server with SIGINT. Disposal uses SIGKILL instead. */
  stop(): Promise<void>;
}

export interface DefaultEtcdOptions {
  /** `ours`, or the path of a real etcd. Defaults to the test target. */
  readonly program?: string;
  /** Flags to pass in addition to the URL flags. */
  readonly flags?: readonly string[];
  /** Kills the server on abort. */
  readonly signal?: AbortSignal;
}

/** Starts an etcd in `folder` and waits until it is ready. */
export async function startDefaultEtcd(
  folder: string,
  { program = targetName, flags = [], signal }: DefaultEtcdOptions = {},
): Promise<DefaultEtcd> {
  const address = `127.0.0.1:${await freePort()}`;
  const baseUrl = `http://${address}`;
  const urls = [`--listen-client-urls=${baseUrl}`, `--advertise-client-urls=${baseUrl}`];
  const options = { cwd: folder, ...(signal && { signal }) };
  const target = await startEtcdProcess([...urls, ...flags], options, program);
  const rpc = createRpcClient(address);
  return {
    rpc,
    address,
    baseUrl,
    stop: async () => {
      await target.kill("SIGINT");
    },
    [Symbol.asyncDispose]: async () => {
      rpc.close();
      await target[Symbol.asyncDispose]();
    },
  };
}

/** Returns an etcd's major and minor version. Ours behaves like 3.6. */
export function etcdVersion(program: string = targetName): `${number}.${number}` {
  if (program === "ours") return "3.6";
  const text = execFileSync(program, ["--version"], { encoding: "utf8" });
  const [, major, minor] = /^etcd Version: (\d+)\.(\d+)/.exec(text) ?? [];
  if (major === undefined) throw new Error(`${program} --version says ${text}`);
  return `${Number(major)}.${Number(minor)}`;
}
