import { toScript } from "../../../../packages/lnd/lightning/src/testing/memory-lab.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, foreignAddress, list, reverseHex, text, unb64 } from "../values.ts";
import type { Scene, Shared } from "./scene.ts";

/** Gives alice a coin, and signs two payments from it, of which the second can replace the first. */
async function prepareSends(s: Story, scene: Scene, name: string) {
  const { address, original } = await scene.prepareDeposit(`${name}/coin`, 200_000);
  await scene.mine(original);
  const outpoint = { txid_str: original.txid, output_index: 0 };
  const sign = async (title: string, satoshis: number, sat_per_vbyte: number) => {
    const raw = { inputs: [outpoint], outputs: { [foreignAddress]: satoshis } };
    const funded = await s.ask(alice, "POST", "/v2/wallet/psbt/fund", { raw, sat_per_vbyte });
    const funded_psbt = at(funded, "funded_psbt");
    const signed = await s.ask(alice, "POST", "/v2/wallet/psbt/finalize", { funded_psbt });
    const id = at(list(funded, "locked_utxos")[0], "id");
    await s.ask(alice, "POST", "/v2/wallet/utxos/release", { id, outpoint });
    return scene.name(`${name}/${title}`, unb64(text(signed, "raw_final_tx")));
  };
  const [first, second] = [await sign("first", 50_000, 2), await sign("second", 60_000, 20)];
  const spend = {
    outpoint: { hash: b64(reverseHex(original.txid)), index: 0 },
    script: b64(toScript(address)),
    height_hint: s.height,
  };
  const publish = (title: string, hex: string) =>
    s.post(title, alice, "/v2/wallet/tx", { tx_hex: b64(hex) });
  return { first, second, spend, publish };
}

export async function reorganizedSend(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const { first, second, spend, publish } = await prepareSends(s, scene, "reorganized");
  const wrongScript = b64(toScript(foreignAddress));
  await scene.watch("by outpoint", "spends", spend);
  await scene.watch("by script", "spends", { ...spend, outpoint: undefined });
  await scene.watch("wrong script", "spends", { ...spend, script: wrongScript });
  await publish("publish", first.hex);
  await scene.look("published");
  await scene.mine(first);
  await scene.look("confirmed");
  await scene.reorg(1, [], []);
  await scene.look("back in the mempool");
  await scene.mine(first);
  await scene.look("confirms later");
  await scene.reorg(1, [second], []);
  await scene.look("another spend confirms");
  await scene.watch("wrong script, afterwards", "spends", {
    ...spend,
    script: b64(`0014${"11".repeat(20)}`),
  });
  await scene.noteStreams("a scan for a past spend");
}

export async function replacedSend(s: Story, { scene }: Shared): Promise<void> {
  await scene.begin();
  const { first, second, spend, publish } = await prepareSends(s, scene, "replaced");
  await scene.watch("spend", "spends", spend);
  await publish("publish", first.hex);
  await publish("replace", second.hex);
  await scene.look("replaced");
  await scene.mine(second);
  await scene.look("confirmed");
}
