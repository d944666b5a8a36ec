import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleForm } from "./cluster-link.ts";
import { readForm } from "./read-form.ts";
import { recommendOptions } from "./recommend.ts";

const short = ["cluster.leader-session-ttl=45", "healthcheck.leader.interval=20s"];
const long = ["cluster.leader-session-ttl=180", "healthcheck.leader.interval=45s"];
const postgres = "db.backend=postgres";
const [attempts, timeout] = ["healthcheck.leader.attempts", "healthcheck.leader.timeout"];

for (const [title, lines, withHandover, withoutHandover] of [
  ["lnd's defaults get both profiles", [], short, long],
  ["the profile with the handover needs no change", [postgres, ...short], [], long],
  ["a move to Postgres needs no other lease", short, [], long],
  ["the profile without the handover needs no change", long, short, []],
  [
    "a leader check that is off is turned on",
    [...long, `${attempts}=0`],
    [...short, `${attempts}=1`],
    [...long, `${attempts}=1`],
  ],
  [
    "the check's timeout matters only without the handover",
    [postgres, ...short, `${timeout}=9s`],
    [],
    [...long, `${timeout}=5s`],
  ],
] as const) {
  test(title, async () => {
    const { settings } = await readForm({ ...exampleForm, probe: "", conf: lines.join("\n") });
    assert.deepEqual(recommendOptions(settings), { withHandover, withoutHandover });
  });
}
