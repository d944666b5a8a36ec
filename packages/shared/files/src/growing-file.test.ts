import assert from "node:assert/strict";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { GrowingFile } from "./growing-file.ts";
import { posixOnly } from "./testing/posix-only.ts";

const folder = mkdtempSync(join(tmpdir(), "growing-file-"));
after(() => rmSync(folder, { recursive: true }));

function begin(name: string) {
  const path = join(folder, name);
  writeFileSync(path, "old");
  return { path, file: new GrowingFile(path, "1\n") };
}

test("text is appended to what replaced the old content", posixOnly, () => {
  const { path, file } = begin("grows");
  file.append("é\n");
  file.append("3\n");
  assert.equal(readFileSync(path, "utf8"), "1\né\n3\n");
});

test(
  "a file that is removed, replaced or changed gets nothing more, and the error says what happened",
  posixOnly,
  () => {
    const cases = {
      "it was removed": (path: string) => rmSync(path),
      "it was replaced by another file": (path: string) => new GrowingFile(path, "theirs\n"),
      "another program has changed it": (path: string) => appendFileSync(path, "theirs\n"),
    };
    for (const [message, disturb] of Object.entries(cases)) {
      const { path, file } = begin(message);
      disturb(path);
      assert.throws(() => file.append("2\n"), { message });
      if (message !== "it was removed") assert.match(readFileSync(path, "utf8"), /theirs\n$/);
    }
  },
);
