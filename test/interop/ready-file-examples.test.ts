import assert from "node:assert/strict";
import { copyFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

/** Puts `leaderlab` on the PATH, as an installation would. */
const PATH = [join(root, "node_modules", ".bin"), process.env["PATH"]].join(delimiter);

const examples = [
  { language: "python", part: parts.python, file: "ready_file.py", args: [] },
  { language: "go", part: parts.go, file: "ready_file_test.go", args: ["test"] },
] as const;

for (const { language, part, file, args } of examples) {
  test(`the example in ${language} starts a node and finds it`, needs(part), async () => {
    using folder = temporaryFolder();
    copyFileSync(join(root, "examples", "lnd", file), join(folder.path, file));
    const ended = await runToEnd([part.program, ...args, file], {
      cwd: folder.path,
      env: { PATH },
    });
    assert.equal(ended.code, 0, ended.output);
  });
}
