import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

const lint = async (text: string) =>
  await judgeFile({ file: "Dockerfile", text }, { contract: "serving" });

test("the healthcheck of the last stage is read as a probe, with Docker's timings", async () => {
  const { containers, findings } = await lint(`FROM golang AS build
HEALTHCHECK CMD false
FROM lightninglabs/lnd:v0.18.5-beta
HEALTHCHECK --interval=10s --timeout=3s --retries=5 \\
  CMD lncli state | \\
    grep -q SERVER_ACTIVE
`);
  const [probe] = containers.flatMap(({ probes }) => probes);
  assert.deepEqual(
    findings.map(({ rule }) => rule),
    ["PROBE017"],
  );
  assert.deepEqual(probe?.timings, {
    initialDelayMs: 0,
    periodMs: 10_000,
    timeoutMs: 3000,
    successThreshold: 1,
    failureThreshold: 5,
  });
  assert.equal(containers[0]?.image, "lightninglabs/lnd:v0.18.5-beta");
});

test("findings have their position in the Dockerfile", async () => {
  const { findings } = await lint(
    "FROM lightninglabs/lnd:v0.18.5-beta\nHEALTHCHECK CMD lncli state >/dev/null || exit 1\n",
  );
  const [finding] = findings;
  assert.equal(finding?.rule, "PROBE002");
  assert.deepEqual([finding?.position?.line, finding?.position?.column], [2, 17]);
  const listed = await lint('FROM lnd\nHEALTHCHECK CMD ["lncli", "state"]\n');
  assert.deepEqual(
    listed.findings.map(({ rule }) => rule),
    ["PROBE002"],
  );
});

test("an image without a healthcheck of an lnd has no probe", async () => {
  for (const check of ["", "HEALTHCHECK NONE\n", "HEALTHCHECK CMD pg_isready\n"]) {
    assert.deepEqual((await lint(`FROM postgres\nRUN true\n${check}`)).containers, []);
  }
  await assert.rejects(
    async () => await lint("FROM lnd\nHEALTHCHECK lncli state\n"),
    /HEALTHCHECK takes/,
  );
});

test("a script from the build context is judged in place of its call", async () => {
  const text = 'FROM lnd\nCOPY ["check.sh", "/bin/"]\nHEALTHCHECK CMD /bin/check.sh\n';
  const readFile = (path: string) => (path === "check.sh" ? "#!/bin/sh\nlncli state\n" : undefined);
  const { findings } = await judgeFile(
    { file: "lnd/Dockerfile", text },
    { contract: "serving", readFile },
  );
  const found = findings.map(({ rule, position }) => `${rule} ${position?.file}:${position?.line}`);
  assert.deepEqual(found, ["PROBE002 lnd/check.sh:2"]);
});

test("a healthcheck is found wherever Docker finds it", async () => {
  const check = "HEALTHCHECK CMD lncli state";
  for (const text of [
    `FROM lnd AS Base\n${check}\nFROM base\n`,
    `FROM --platform=linux/arm64 lnd as base\n${check}\nFROM BASE\n`,
    `FROM lnd\n${check}\nRUN python3 <<EOF\nfrom os import path\nEOF\n`,
    `FROM lnd\n${check}\nCOPY <<-"EOF" /notes\n\tHEALTHCHECK NONE\n\tEOF\n`,
    `ARG IMAGE="lnd"\nFROM $IMAGE\nhealthcheck cmd lncli state\n`,
    "FROM lnd\nHEALTHCHECK CMD lncli \\\n  # a comment\n\n  state\n",
    "FROM lnd\r\nHEALTHCHECK --timeout=3s \\\r\n  CMD lncli \\\r\n  state\r\n",
    "# escape=`\nFROM lnd\nHEALTHCHECK CMD lncli `\n  state\n",
    'FROM lnd\nHEALTHCHECK CMD ["lncli", \\\n  "state"]\n',
    "FROM lnd\nCOPY <<EOF /check.sh\nlncli state\nEOF\nHEALTHCHECK CMD sh /check.sh\n",
  ]) {
    const { findings } = await lint(text);
    assert.deepEqual(
      findings.map(({ rule }) => rule),
      ["PROBE002"],
      text,
    );
  }
});

test("SHELL decides which shell runs a healthcheck", async () => {
  const text = 'FROM lnd\nSHELL ["/bin/bash", "-ec"]\nHEALTHCHECK CMD lncli state\n';
  const [probe] = (await lint(text)).containers.flatMap(({ probes }) => probes);
  assert.deepEqual(probe?.action, { kind: "exec", command: ["/bin/bash", "-ec", "lncli state"] });
});

test("a Dockerfile with too many lines is rejected", async () => {
  await assert.rejects(lint(`FROM lnd\n${"COPY a b\n".repeat(10_000)}`), /more than 10000 lines/);
});
