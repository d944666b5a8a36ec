import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "../index.ts";

test("an empty option does not turn a lab on real lnd into a simulated one", async () => {
  for (const options of [{ etcd: [] }, { lightningNetwork: "" }]) {
    const real = `${import.meta.dirname}/no-programs`;
    const start = async () => (await startLab({ real, web: false, ...options })).stop();
    await assert.rejects(start, /no-programs is not a folder/);
  }
});
