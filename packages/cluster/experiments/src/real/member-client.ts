import { labEtcdUser } from "@leaderlab/cluster-core/runtime";
import * as etcd from "@leaderlab/proto/etcd";
import { RpcError } from "@leaderlab/rpc";
import { type CallSettings, createRpcClient, type RpcClient } from "@leaderlab/rpc/client";

/** Sends a request with the given credentials. */
export type MemberCall<T> = (client: RpcClient, settings: CallSettings) => Promise<T>;

const authError = /user name is empty|invalid auth token|revision of auth store is old/;

/** A direct connection to one etcd member, which logs in as the lab's user when etcd demands it. */
export class MemberClient {
  readonly #client: RpcClient;
  #metadata: { readonly token?: string } = {};

  constructor(address: string) {
    this.#client = createRpcClient(address);
  }

  /** Makes a call, and repeats it once after logging in if that was required. */
  async call<T>(send: MemberCall<T>): Promise<T> {
    try {
      return await send(this.#client, { metadata: this.#metadata });
    } catch (error) {
      if (!(error instanceof RpcError && authError.test(error.message))) throw error;
      const { token } = await this.#client.unary(etcd.auth.methods.Authenticate, labEtcdUser);
      this.#metadata = { token };
      return send(this.#client, { metadata: this.#metadata });
    }
  }

  close(): void {
    this.#client.close();
  }
}
