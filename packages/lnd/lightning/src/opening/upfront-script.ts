import { type ChannelSettings, LndError, startupTexts, wrapError } from "@leaderlab/lnd-node";
import { defaultAccounts } from "../onchain/accounts.ts";
import type { CoinsDeps } from "../onchain/coins.ts";
import { readOptionalScript, readScript } from "../onchain/read-spending.ts";

/** Returns the upfront shutdown script of a new channel that names none, if the node has one. */
export type UpfrontScriptSource = () => Promise<string | undefined>;

/** Reads an upfront shutdown address. Throws an `LndError` if it is invalid on this network. */
export function readUpfrontAddress(
  address: string,
  network: CoinsDeps["network"],
): string | undefined {
  return wrapError("invalidCloseAddress", () =>
    readOptionalScript(address, network, () => new LndError("notAddressOf", address, network.name)),
  );
}

/**
 * Applies `--upfront-shutdown-address`, or else `--enable-upfront-shutdown`. Throws if the address
 * is invalid, which stops the node. Mirrors: lnd funding.getUpfrontShutdownScript.
 */
export function createUpfrontScriptSource(
  { upfrontAddress = "", issuesUpfrontAddresses }: ChannelSettings,
  { addresses, network }: Pick<CoinsDeps, "addresses" | "network">,
): UpfrontScriptSource {
  let configured: string | undefined;
  try {
    configured = readUpfrontAddress(upfrontAddress, network);
  } catch (error) {
    throw new Error(startupTexts.serverCreation((error as Error).message), { cause: error });
  }
  return async () =>
    configured === undefined && issuesUpfrontAddresses
      ? readScript(await addresses.next(defaultAccounts.taproot), network)
      : configured;
}

/** Whether a node accepts its peer's script, which must be segwit. Mirrors: lnd ValidateUpfrontShutdown. */
export function isValidUpfrontScript(script: string | undefined): boolean {
  return script === undefined || /^(00|5[1-9a-f]|60)/.test(script);
}
