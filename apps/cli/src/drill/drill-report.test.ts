import assert from "node:assert/strict";
import { test } from "node:test";
import { renderConfirmation } from "./drill-report.ts";

test("the confirmation shows both commands, and on a node with channels why it must not resume", () => {
  const options = { stop: "docker pause $LEADER", restore: "docker unpause $LEADER", nodes: [] };
  assert.match(
    renderConfirmation(options, "lnd-1", 2),
    /docker pause.*docker unpause.*lnd-1 has 2 channels.*kill and restart.*force close/s,
  );
  assert.doesNotMatch(renderConfirmation(options, "lnd-1", 0), /channel/);
});
