import assert from "node:assert/strict";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { Launcher } from "./launcher.ts";
import { findLndPrograms } from "./lnd-programs.ts";

const lndPrints = (version: string) => `echo "lnd version ${version} commit=v${version}"`;
const btcd = 'echo "btcd version 0.28.0-beta"';

/** Looks for the programs in a folder that has these shell scripts. */
async function find(scripts: Readonly<Record<string, string>>, subfolder = "") {
  using folder = mkdtempDisposableSync(join(tmpdir(), "leaderlab-programs-"));
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(folder.path, name), `#!/bin/sh\n${script}\n`, { mode: 0o700 });
  const launcher = new Launcher({ clock: createRealClock(), env: {}, folder: folder.path });
  try {
    return await findLndPrograms(join(folder.path, subfolder), launcher);
  } finally {
    await launcher.close();
  }
}

describe("findLndPrograms", { skip: process.platform === "win32" }, () => {
  test("a release candidate keeps its name, and is treated like the newest known release", async () => {
    const { version, release } = await find({ lnd: lndPrints("0.99.0-beta.rc1"), btcd });
    assert.deepEqual([version, release.minor >= 22], ["0.99.0-beta.rc1", true]);
  });

  const unsuitable = {
    "no lnd": [{ btcd }, /has no executable file named lnd\. Put the lnd .*lnd\/releases there\.$/],
    "no btcd": [{ lnd: lndPrints("0.22.0-beta") }, /named btcd\. Put the btcd .*btcd\/releases/],
    "an lnd that fails": [{ lnd: "echo wrong CPU; exit 1", btcd }, /wrong CPU\nPut the lnd/],
    "lncli as lnd": [
      { lnd: 'echo "lncli version 0.22.0-beta commit="', btcd },
      /does not print a version of lnd/,
    ],
    "an old lnd": [{ lnd: lndPrints("0.15.5-beta"), btcd }, /0\.15\.5\. A lab needs 0\.17\.0 or/],
  } as const;
  for (const [name, [scripts, message]] of Object.entries(unsuitable))
    test(`${name} gets a message that says what to install`, () =>
      assert.rejects(find(scripts), { name: "RealRunError", message }));

  test("the path of lnd itself is not the folder", () =>
    assert.rejects(find({ lnd: "" }, "lnd"), /lnd is not a folder\. Name the folder that has/));
});
