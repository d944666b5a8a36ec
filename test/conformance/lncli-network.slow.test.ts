import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startNetwork } from "@leaderlab/cluster-core/standalone";
import { runAt } from "@leaderlab/lncli/testing";

const clock = createRealClock();

/** Starts alice and bob with a channel. Returns a function for each that runs lncli and parses the output. */
async function setUp(context: TestContext) {
  const network = await startNetwork();
  context.after(() => network.stop());
  const connect = (name: string) => async (line: string, input?: object) => {
    const { certPath, rpcAddress, macaroonPath } = network.node(name);
    const flags = [
      `--tlscertpath=${certPath}`,
      `--macaroonpath=${macaroonPath}`,
      `--rpcserver=${rpcAddress}`,
    ];
    const typed = input === undefined ? [] : JSON.stringify(input, undefined, 4).split("\n");
    const { stdout, stderr, ending } = await runAt([...flags, ...line.split(" ")], {
      clock,
      typed,
      isPipe: true,
    });
    assert.deepEqual(ending, { code: 0 }, `${line}: ${stderr}`);
    return /^[[{]/.test(stdout) ? JSON.parse(stdout) : stdout;
  };
  return { network, alice: connect("alice"), bob: connect("bob") };
}

test("sendtoroute pays buildroute's route, and reports a failure on that of queryroutes", async (context) => {
  const { alice, bob } = await setUp(context);
  const key = (await bob("getinfo")).identity_pubkey;
  const { r_hash, payment_addr } = await bob("addinvoice 1000");
  const route = await alice(`buildroute --amt 1000 --hops ${key} --payment_addr ${payment_addr}`);
  assert.equal((await alice(`sendtoroute --payment_hash ${r_hash} -`, route)).status, "SUCCEEDED");
  const routes = JSON.stringify(await alice(`queryroutes ${key} 10`));
  const { failure } = await alice(`sendtoroute ${"11".repeat(32)} ${routes}`);
  assert.equal(failure.code, "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS");
});

test("a PSBT is funded, signed, published, labelled and found in its block", async (context) => {
  const { network, bob } = await setUp(context);
  await network.fund("bob", 500_000);
  const { address } = await bob("newaddress p2wkh");
  const { psbt, locks } = await bob(`wallet psbt fundtemplate --outputs=["${address}:9000"]`);
  assert.deepEqual(await bob("wallet listleases"), locks);
  await bob(`wallet releaseoutput ${locks[0].outpoint}`);
  assert.deepEqual(await bob("wallet listleases"), []);
  assert.deepEqual((await bob(`wallet psbt sign ${psbt}`)).signed_input_indexes, [0]);
  const { final_tx } = await bob(`wallet psbt finalize ${psbt}`);
  const { txid } = await bob(`wallet publishtx ${final_tx}`);
  await bob(`wallet labeltx --overwrite ${txid} rent`);
  network.mine(1);
  const { label, block_hash, block_height } = await bob(`wallet gettx ${txid}`);
  assert.equal(label, "rent");
  assert.deepEqual(await bob("chain getbestblock"), { block_hash, block_height });
  const { Header, Transactions } = await bob(`chain getblock --verbose ${block_hash}`);
  assert.equal(Header.PrevBlock, (await bob(`chain getblockhash ${block_height - 1}`)).block_hash);
  const { Hash, Index } = Transactions[1].TxIn[0].PreviousOutPoint;
  assert.equal(`${Hash}:${Index}`, locks[0].outpoint);
});

test("another node verifies a message that was signed with an address", async (context) => {
  const { alice, bob } = await setUp(context);
  const { address } = await bob("newaddress p2wkh");
  const { signature } = await bob(`wallet addresses signmessage ${address} hello`);
  const verify = `wallet addresses verifymessage --sig=${signature} ${address}`;
  assert.equal((await alice(`${verify} hello`)).valid, true);
  assert.equal((await alice(`${verify} goodbye`)).valid, false);
});

test("closeallchannels prints the closing transaction of each channel", async (context) => {
  const { network, alice } = await setUp(context);
  const { closing_txid } = await alice("closeallchannels -s");
  network.mine(6);
  const [closed] = (await alice("closedchannels")).channels;
  assert.deepEqual(
    [closed.closing_tx_hash, closed.close_type],
    [closing_txid, "COOPERATIVE_CLOSE"],
  );
});
