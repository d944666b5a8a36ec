import assert from "node:assert/strict";
import { test } from "node:test";
import { stateAfter } from "../testing/timelines.ts";
import { ProgramCast } from "./program-cast.ts";

type Client = readonly [lease: string, remainingMs: number, value?: string];

/** Observes clients with 10 s leases that queue for "jobs" in this order, and returns the headline. */
function observe(cast: ProgramCast, atMs: number, ...clients: readonly Client[]): string {
  const keys = clients.map(([lease, , value = ""], index) => ({
    key: `jobs/${lease}`,
    value,
    createRevision: index,
    lease,
  }));
  const leases = clients.map(([id, remainingMs]) => ({
    id,
    grantedTtlSeconds: 10,
    remainingMs,
    keys: [`jobs/${id}`],
  }));
  cast.contenders.observe(atMs, leases, keys.toReversed());
  const { title, detail } = cast.scene(stateAfter(), atMs).headline;
  return `${title} ${detail}`;
}

test("the oldest key holds a lock, until its lease expires and the next takes over", () => {
  const cast = new ProgramCast();
  assert.deepEqual(
    [
      observe(cast, 1000, ["69ffff", 9000], ["69aaaa", 9000]),
      observe(cast, 6000, ["69ffff", 4000], ["69aaaa", 9000]),
      observe(cast, 10_200, ["69aaaa", 9000]),
    ],
    [
      "client-ffff holds the lock “jobs”. client-aaaa is next in line.",
      "client-ffff has stopped renewing its lease. client-aaaa is due to take over in 4.0 s.",
      "client-aaaa holds the lock “jobs”. Nobody is waiting.",
    ],
  );
  assert.deepEqual(
    cast.contenders.story.slice(2).map(({ caption }) => caption),
    [
      "client-ffff stopped renewing its lease",
      "client-ffff's lease expired; etcd deleted its key",
      "client-aaaa took over “jobs”",
    ],
  );
  assert.match(cast.scene(stateAfter(), 2000).headline.title, /^client-ffff holds/);
  assert.deepEqual(
    cast.lanes([]).map(({ spans }) => spans.map(({ fromMs, caption }) => `${fromMs} ${caption}`)),
    [
      ["1000 holder", "6000 not renewing"],
      ["1000 waiting", "10200 holder"],
    ],
  );
});

test("candidates go by their proposals, and one that resigns is not said to have expired", () => {
  const cast = new ProgramCast();
  const headline = observe(cast, 0, ["a1", 9000, "blue"], ["b2", 9000, "blue"]);
  assert.equal(headline, "blue leads “jobs”. client-b2 is next in line.");
  observe(cast, 500, ["b2", 9000, "blue"]);
  assert.deepEqual(
    cast.contenders.story.slice(2).map(({ caption }) => caption),
    ["blue's key was removed", "client-b2 took over “jobs”"],
  );
});
