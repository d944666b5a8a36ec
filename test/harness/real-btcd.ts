import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { TestProcess } from "./child-process.ts";
import { freePort } from "./free-port.ts";

export type Btcd = Awaited<ReturnType<typeof startBtcd>>;

/** The P2SH address of the script OP_TRUE. Its coins can be spent without a wallet. */
export const miningAddress = "2ND8PB9RrfCaAcjfjP1Y6nAgFd9zWHYX4DN";

/** Sends a request over TLS, and returns its JSON reply. Rejects unless the status is 200. */
export async function requestJson(url: string, certPath: string, body?: object) {
  const options = { ca: readFileSync(certPath), method: body ? "POST" : "GET" };
  const [response] = await once(request(url, options).end(JSON.stringify(body)), "response");
  const reply = await text(response);
  assert.equal(response.statusCode, 200, reply);
  return JSON.parse(reply);
}

/** Starts a real btcd on regtest, without peers. It takes a moment to accept calls. */
export async function startBtcd(folder: string, program = "btcd") {
  const [address, cert] = [`127.0.0.1:${await freePort()}`, join(folder, "rpc.cert")];
  const btcd = new TestProcess([
    program,
    ...["--regtest", "--txindex", "--nolisten", "--nodnsseed", `--miningaddr=${miningAddress}`],
    ...[`--rpclisten=${address}`, "--rpcuser=lab", "--rpcpass=lab", `--rpccert=${cert}`],
    ...["rpckey", "datadir", "logdir", "configfile"].map(
      (flag) => `--${flag}=${join(folder, flag)}`,
    ),
  ]);
  return {
    lndFlags: [`rpchost=${address}`, "rpcuser=lab", "rpcpass=lab", `rpccert=${cert}`].map(
      (flag) => `--btcd.${flag}`,
    ),
    async call(method: string, ...params: readonly unknown[]) {
      const body = { jsonrpc: "1.0", id: 1, method, params };
      const { result, error } = await requestJson(`https://lab:lab@${address}/`, cert, body);
      assert.equal(error, null);
      return result;
    },
    [Symbol.asyncDispose]: () => btcd[Symbol.asyncDispose](),
  };
}

/**
 * Sends the reward of the block at `height` to `address`, and mines a block. btcd's
 * createrawtransaction refuses native segwit addresses.
 */
export async function fund({ call }: Btcd, address: string, height = 1) {
  const { tx } = await call("getblock", await call("getblockhash", height));
  const input = { txid: tx[0], vout: 0, sequence: 0xffffffff };
  const unsigned = await call("createrawtransaction", [input], { [address]: 49.9999 });
  // The input's empty script, which precedes its sequence number, becomes a push of OP_TRUE.
  await call("sendrawtransaction", unsigned.replace("00ffffffff", "020151ffffffff"));
  await call("generate", 1);
}
