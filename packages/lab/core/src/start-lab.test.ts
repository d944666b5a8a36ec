import assert from "node:assert/strict";
import { test } from "node:test";
import type { LabOptions } from "./options/lab-options.ts";
import { startLab } from "./start-lab.ts";

test("an error names the option, not the flag", async () => {
  for (const [options, message] of [
    [{ node: 2 }, /there is no option node; did you mean nodes/],
    [{ nodes: 51 }, /startLab: nodes must be a whole number from 0 to 50/],
    [{ channels: ["lnd:bob=50000"] }, /startLab: `channels` names bob; add it to `peers`/],
    [{ proxy: true }, /startLab: `proxy` needs a cluster/],
    [{ lndVersion: "9" }, /startLab: `lndVersion` takes/],
    [{ rpcPort: { bob: 1 } }, /`rpcPort` names bob, but the lab has only lnd-1, alice/],
    [{ rpcPort: { alice: 1 }, restPort: { "lnd-1": 1 } }, /gives port 1 to lnd-1, but .* to alice/],
    [{ election: false }, /`election: false` requires `db: "postgres"`/],
  ] as const) {
    await assert.rejects(startLab(options as LabOptions), message);
  }
});

test("a method's error names no flag of the command, but its route's error does", async () => {
  await using lab = await startLab({ web: false });
  await assert.rejects(lab.openChannel("lnd-alice"), {
    name: "TypeError",
    message: /^openChannel: the channel must be FROM:TO=SATOSHIS/,
  });
  await assert.rejects(lab.setNode("alice", { lndFlags: ["--no-such-flag"] }), {
    name: "CounterpartyError",
    message: /^lnd rejects its flags: .*no-such-flag/,
  });
  await lab.node("lnd").kill();
  await assert.rejects(lab.removePeer("alice"), /or force close it with `force: true`/);
  const response = await fetch(`${lab.apiUrl}api/peers/alice`, { method: "DELETE" });
  assert.match(await response.text(), /or force close it with --force/);
});

test("a lab warns of each lnd flag that has no effect here, and of no other", async (t) => {
  const { mock } = t.mock.method(process, "emitWarning", () => {});
  const lab = await startLab({ acceptKeysend: true, lndFlags: ["--maxbackoff=1m"] });
  await lab.stop();
  assert.deepEqual(
    mock.calls.map((call) => call.arguments[0]),
    ["--maxbackoff is an lnd flag that has no effect here."],
  );
});
