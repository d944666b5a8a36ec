import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab } from "../testing/memory-lab.ts";

const legacyAddresses = {
  P2SH: "2MzQwSSnBHWHqSAqtTVQ6v47XtaisrJa1Vc",
  P2PKH: "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn",
};

for (const [type, address] of Object.entries(legacyAddresses)) {
  test(`either side refuses a channel if the other's close address is ${type}`, async () => {
    const { start, open } = await createChainLab();
    const [funder, peer] = [await start(), await start()];
    await assert.rejects(
      open(funder, peer, { close_address: address }),
      /err=funding failed due to internal error$/,
    );
    const legacyPeer = await start(`--upfront-shutdown-address=${address}`);
    await assert.rejects(open(funder, legacyPeer), /invalid shutdown script/);
  });
}
