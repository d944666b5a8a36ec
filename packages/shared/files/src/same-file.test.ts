import assert from "node:assert/strict";
import { linkSync, mkdtempSync, openSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { isSameFile } from "./same-file.ts";
import { posixOnly } from "./testing/posix-only.ts";

const folder = mkdtempSync(join(tmpdir(), "same-file-"));
after(() => rmSync(folder, { recursive: true }));

test(
  "a file is the same by every name and link, and open; devices and missing files never are",
  posixOnly,
  () => {
    const [path, link, name, other] = ["a", "link", "name", "other"].map((one) =>
      join(folder, one),
    );
    assert.ok(path && link && name && other);
    writeFileSync(path, "");
    writeFileSync(other, "");
    symlinkSync(path, link);
    linkSync(path, name);
    for (const same of [path, `${folder}/./a`, link, name, openSync(path, "r")]) {
      assert.equal(isSameFile(path, same), true, `${same}`);
    }
    for (const [a, b] of [
      [path, other],
      ["/dev/null", "/dev/null"],
      [`${path}x`, `${path}x`],
    ]) {
      assert.equal(isSameFile(a ?? "", b ?? ""), false, a);
    }
  },
);
