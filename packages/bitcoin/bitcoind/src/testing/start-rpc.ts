import assert from "node:assert/strict";
import { Ledger } from "@leaderlab/ledger";
import { createJsonRpc } from "../json-rpc.ts";

/** An address that no wallet owns. */
export const foreign = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
/** A fixed time, in Unix milliseconds. */
export const now = () => 1_766_000_000_000;

/** Serves a ledger in memory. `call` returns a result, and `fail` an error's code and message. */
export function start(ledger = new Ledger(now)) {
  const handle = createJsonRpc(ledger);
  const send = async (method: string, params: unknown, wallet?: string) =>
    JSON.parse((await handle(JSON.stringify({ id: 1, method, params }), wallet)).body);
  return {
    ledger,
    handle,
    async call(method: string, params: unknown = [], wallet?: string) {
      const { result, error } = await send(method, params, wallet);
      assert.equal(error, null);
      return result;
    },
    async fail(method: string, params: unknown = [], wallet?: string): Promise<string> {
      const { error } = await send(method, params, wallet);
      return `${error?.code} ${error?.message}`;
    },
  };
}
