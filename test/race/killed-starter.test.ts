import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { TestProcess } from "../harness/child-process.ts";
import { root } from "../tidy/source-files.ts";

// The child stops itself rather than run sleep, because it could not be found in the middle of an exec.
const code = `
  import { startRace } from "@leaderlab/race";
  const race = await startRace();
  const copy = await race.run("sh", "-c", "setsid sh -c 'echo child $$; kill -STOP $$' || { echo child $$; sleep 1000; }");
  console.log(await copy.awaitLine("child"));
`;

test("a copy's children end with the process that started them, even if it is killed", {
  timeout: 300_000,
}, async () => {
  const flags = ["--input-type=module", "-e", code];
  await using starter = new TestProcess([process.execPath, ...flags], { cwd: root });
  const pid = Number((await starter.line(/^child \d+/)).split(" ")[1]);
  assert.ok(isAlive(pid));
  await starter.kill("SIGKILL");
  const clock = createRealClock();
  while (isAlive(pid)) await clock.sleep(10);
});

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
