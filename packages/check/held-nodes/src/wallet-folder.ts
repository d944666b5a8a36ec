import type { Clock, Random } from "@leaderlab/clock";
import { startHeldLnd } from "./held-lnd.ts";
import { makeLndFolder } from "./lnd-folder.ts";

/**
 * Creates a template directory by running a node until its wallet, certificate and macaroons exist.
 * The wallet password is `hello`, which held nodes accept.
 */
export async function makeWalletFolder(
  lndDir: string,
  deps: { readonly clock: Clock; readonly random: Random },
): Promise<void> {
  makeLndFolder(lndDir);
  const lnd = await startHeldLnd({
    ...deps,
    lndDir,
    ports: { rest: 0, rpc: 0 },
    flags: ["--noseedbackup", "--sim.hold-in=UNLOCKED"],
    state: "UNLOCKED",
  });
  await lnd.stop();
}
