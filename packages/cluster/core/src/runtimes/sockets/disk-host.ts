import { readFileSync, rmSync } from "node:fs";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import type { CreateWalletOptions } from "../cluster-runtime.ts";
import { initWallet } from "../create-wallet.ts";

/** The part of a `Host` that is the same for every node with its files on disk and real ports. */
export abstract class DiskHost {
  abstract readonly folder: string;

  wipe(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  readFile(path: string): Buffer {
    return readFileSync(path);
  }

  connect(node: Pick<CreateWalletOptions, "rpcAddress" | "certPath">): RpcClient {
    return createRpcClient(node.rpcAddress, { ca: readFileSync(node.certPath) });
  }

  async createWallet(node: CreateWalletOptions): Promise<void> {
    await initWallet(this.connect(node), node.password);
  }
}
