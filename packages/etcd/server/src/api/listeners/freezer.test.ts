import assert from "node:assert/strict";
import { Socket } from "node:net";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import { Freezer } from "./freezer.ts";

test("a connection that closes while the member is frozen is not served after the thaw", async () => {
  const freezer = new Freezer();
  const served: Socket[] = [];
  const accept = freezer.wrapAccept((socket) => void served.push(socket), "grpc");
  const [open, closed] = [new Socket(), new Socket()];
  freezer.freeze();
  accept(open);
  accept(closed);
  closed.destroy();
  freezer.unfreeze();
  await settle();
  assert.ok(served.length === 1 && served[0] === open);
});
