import assert from "node:assert/strict";
import { test } from "node:test";
import { explainEncoding, fileKinds } from "@leaderlab/check-formats";
import { judgeFile } from "@leaderlab/check-lint";
import { maxPlainChars, maxSourceBytes, SourceError, sourceOf } from "@leaderlab/check-model";

const lint = async (text: string, kind?: string) =>
  await judgeFile(
    { file: "x", text },
    { contract: "serving", ...(kind !== undefined && { kind }) },
  );

test("a file of any kind is refused above its limit, before it is parsed", async () => {
  await assert.rejects(async () => await lint("a".repeat(maxSourceBytes + 1)), /larger than 4 MiB/);
  for (const { name } of fileKinds) {
    if (/^(kubernetes|compose|envoy|traefik|kustomization|helm-values)$/.test(name)) continue;
    await assert.rejects(
      async () => await lint("a".repeat(maxPlainChars + 1), name),
      /larger than 1 MiB/,
      name,
    );
  }
});

test("any file is parsed or rejected with a one-line error under any --kind", async () => {
  const pieces = [
    "{",
    "[",
    "(",
    "'",
    '"',
    "$(",
    "`a ",
    "\\\n",
    "\n",
    "server {",
    "<<",
    "&a ",
    "*a ",
    "a=b\n",
  ];
  const texts = [
    ...pieces.map((piece) => piece.repeat(500)),
    "image:\n  repository: lnd\nlndConf: |\n  bitcoin.active=true\n",
    "#!/bin/bash\ncat > lnd.conf <<EOF\nbitcoin.active=1\nEOF\n",
  ];
  for (const text of texts) {
    for (const kind of [undefined, ...fileKinds.map(({ name }) => name)]) {
      try {
        await lint(text, kind);
      } catch (error) {
        assert.ok(error instanceof SourceError, `${kind}: ${text.slice(0, 20)}: ${error}`);
        assert.doesNotMatch(error.message, /\n/);
      }
    }
  }
});

test("aliases that multiply are refused", async () => {
  const lines = ["a0: &a0 [x, x, x, x, x, x, x, x, x]"];
  for (let at = 1; at < 12; at++) {
    lines.push(
      `a${at}: &a${at} [${Array(9)
        .fill(`*a${at - 1}`)
        .join(", ")}]`,
    );
  }
  await assert.rejects(
    async () => await lint(lines.join("\n"), "kubernetes"),
    /more than 300000 values/,
  );
});

test("UTF-16 is accepted for YAML only, and CR line endings are rejected", async () => {
  const compose = "services:\r\n  lnd:\r\n    image: lnd\r\n";
  const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");
  const settings = { contract: "serving" } as const;
  assert.equal(
    (await judgeFile(sourceOf("compose.yml", utf16(compose)), settings)).kind,
    "compose",
  );
  assert.equal(explainEncoding(sourceOf("compose.yml", utf16(compose))), undefined);
  assert.match(
    explainEncoding(sourceOf("lnd.conf", utf16("alias=a\n"))) ?? "",
    /lnd\.conf is UTF-16, .* save it as UTF-8/,
  );
  assert.throws(() => sourceOf("a.yaml", Buffer.from("a: 1\rb: 2\r")), /CR line endings/);
  assert.throws(() => sourceOf("lnd", Buffer.from("\x7fELF\0\0")), /is not text/);
});
