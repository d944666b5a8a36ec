import assert from "node:assert/strict";
import { createRealClock } from "@leaderlab/clock/real";
import { etcd } from "@leaderlab/proto";
import { RpcError } from "@leaderlab/rpc";
import { createRpcClient } from "@leaderlab/rpc/client";
import { TestProcess } from "../harness/child-process.ts";
import { root } from "../tidy/source-files.ts";

/** The maximum growth of a server's memory over all inputs. */
export const maxKeptBytes = 64 * 1024 * 1024;

/** The server under test, in a separate process. */
export interface ServedEtcd extends AsyncDisposable {
  /** `127.0.0.1:PORT` */
  readonly address: string;
  /** The internal errors that the server has reported. */
  readonly faults: readonly string[];
  /** The tail of the server's output. */
  readonly refusalReply: string;
  bytesInUse(): Promise<number>;
  /**
   * Checks that the server responds to a read over gRPC and over HTTP. An error response counts,
   * because earlier input may have enabled auth.
   */
  requireService(): Promise<void>;
}

const patienceMs = 60_000;
const clock = createRealClock();

/** Starts the server and waits until it is ready. */
export async function serveEtcd(): Promise<ServedEtcd> {
  const node = [process.execPath, "--expose-gc"] as const;
  const server = new TestProcess([...node, "test/fuzz/served-etcd.ts"], {
    input: "open",
    cwd: root,
  });
  const address = (await server.line(/^serving/)).replace("serving http://", "");
  return {
    address,
    get faults() {
      return server.output.split("\n").filter((line) => line.startsWith("fault "));
    },
    get refusalReply() {
      return server.output.split("\n").slice(-20).join("\n").slice(-4000);
    },
    async bytesInUse() {
      server.write("");
      return Number(/^bytes (\d+)/.exec(await server.nextLine(/^bytes/))?.[1]);
    },
    async requireService() {
      await readOverGrpc(address);
      const signal = AbortSignal.timeout(patienceMs);
      const response = await fetch(`http://${address}/version`, { signal });
      assert.equal(response.status, 200);
      await response.text();
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

async function readOverGrpc(address: string): Promise<void> {
  const client = createRpcClient(address);
  try {
    const deadline = clock.unixNow() + patienceMs;
    await client.unary(etcd.kv.methods.Range, { key: Buffer.from("k") }, { deadline });
  } catch (error) {
    const isRefusal = error instanceof RpcError && error.message.startsWith("etcdserver: ");
    if (!isRefusal) throw error;
  } finally {
    client.close();
  }
}
