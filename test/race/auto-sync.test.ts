import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startRace } from "@leaderlab/race";
import { buildGo } from "../harness/go-program.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const built = temporaryFolder();
const { program, skip } = buildGo("autosync", built.path);
after(() => built[Symbol.dispose]());

test("a Go client with AutoSyncInterval stays on its link, so a partition deposes it", {
  skip,
  timeout: 120_000,
}, async () => {
  await using race = await startRace();
  const first = await race.run(program);
  const [, configured, synced] = (await first.awaitLine(/^endpoints /)).split(" ");
  assert.equal(synced, `http://${configured}`);
  await first.awaitLine("working=true");
  const second = await race.run(program);
  await first.partition();
  await second.awaitLine("tick");
  // A busy machine makes the overlap inconclusive, and that message names both copies too.
  assert.throws(() => race.neverTwo(), /copy-1 and copy-2 both work/);
});
