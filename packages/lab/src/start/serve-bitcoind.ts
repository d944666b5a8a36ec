import type { Random } from "@leaderlab/clock";
import type { LightningNetwork } from "@leaderlab/lnd-sim";
import { type BitcoindInfo, defaultBitcoind } from "../folder/lab-info.ts";
import type { LabSettings } from "../options/lab-settings.ts";

/** A lab's JSON-RPC server. */
export interface RunningBitcoind {
  readonly info: BitcoindInfo;
  stop(): Promise<void>;
}

const passwordKey = "password";

/** Serves bitcoind's JSON-RPC for the lab's chain, unless the options turn it off. */
export async function serveBitcoind(
  { bitcoindPort: port, bitcoindAuth, listen: host }: LabSettings,
  lightning: LightningNetwork,
  random: Random,
): Promise<RunningBitcoind | undefined> {
  const { ledger } = lightning;
  if (port === undefined || ledger === undefined) return undefined;
  const records = ledger.chain.bitcoindRecords;
  if (!records.has(passwordKey)) {
    records.set(passwordKey, Buffer.from(random.nextBytes(16)).toString("hex"));
  }
  const { user, password } = bitcoindAuth ?? {
    user: defaultBitcoind.user,
    password: String(records.get(passwordKey)),
  };
  const { startBitcoind } = await import("@leaderlab/bitcoind");
  const save = () => lightning.save?.();
  const { url, stop } = await startBitcoind({ ledger, host, port, user, password, save });
  return { info: { url, user, password }, stop };
}
