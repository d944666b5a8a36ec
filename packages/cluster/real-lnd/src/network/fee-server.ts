import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

/** The fee estimate that real nodes fetch with `--fee.url`. On regtest, they do so for each use. */
export interface FeeServer {
  readonly url: string;
  satPerVbyte: number;
  close(): void;
}

export async function startFeeServer(satPerVbyte: number): Promise<FeeServer> {
  const server = createServer((_request, response) => {
    const estimates = {
      fee_by_block_target: { 1: 1000 * fees.satPerVbyte },
      min_relay_feerate: 1000,
    };
    response.setHeader("Content-Type", "application/json").end(JSON.stringify(estimates));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const fees = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    satPerVbyte,
    close: () => server.close().closeAllConnections(),
  };
  return fees;
}
