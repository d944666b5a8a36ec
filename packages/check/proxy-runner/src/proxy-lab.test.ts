import assert from "node:assert/strict";
import { Server } from "node:net";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startProxyLab } from "./proxy-lab.ts";

test("a system with only 127.0.0.1 gets advice that works for a random subnet", async (t) => {
  t.mock.method(Server.prototype, "listen", () => {
    throw Object.assign(new Error("listen failed"), { code: "EADDRNOTAVAIL" });
  });
  await assert.rejects(
    startProxyLab({
      clock: createRealClock(),
      random: createSeededRandom(1),
      folder: "unused",
      sharesPorts: true,
    }),
    /no address 127\.[\d.]+, which a node needs, because .*\. Run the check on Linux, or pass --lint-only/,
  );
});
