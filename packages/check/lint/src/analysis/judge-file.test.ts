import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "./judge-file.ts";

// `readFileSync(path, "utf8")` keeps a byte order mark, so a caller's text may start with one.

test("a file whose program does not skip a byte order mark is refused", async () => {
  for (const [file, text] of [
    ["lnd.conf", "[Application Options]\nalias=a\n"],
    ["ready.sh", "#!/bin/sh\nlncli state | grep -q SERVER_ACTIVE\n"],
  ] as const) {
    const judge = (source: object) => judgeFile({ file, text, ...source }, { contract: "serving" });
    await assert.rejects(judge({ text: `\ufeff${text}` }), /starts with a byte order mark/);
    await assert.rejects(judge({ bom: "utf-16le" }), /is UTF-16/);
  }
});

test("the first variable of a .env is read after a byte order mark, as Compose does", async () => {
  const text = "services:\n  lnd:\n    image: lightninglabs/lnd:v0.21.0-beta\n    command: $FLAG\n";
  const readFile = (path: string) => (path === ".env" ? "\ufeffFLAG=--no-such-flag\n" : undefined);
  const { findings } = await judgeFile(
    { file: "compose.yaml", text },
    { contract: "serving", readFile },
  );
  assert.ok(findings.some(({ rule }) => rule === "START006"));
});

test("YAML with a byte order mark has the findings of the same text without one", async () => {
  const text =
    "services:\n  lnd:\n    image: lightninglabs/lnd:v0.21.0-beta\n    command: --no-such-flag\n";
  const judge = async (prefix: string) =>
    (await judgeFile({ file: "compose.yaml", text: prefix + text }, { contract: "serving" }))
      .findings;
  assert.deepEqual(await judge("\ufeff"), await judge(""));
});
