import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../../check/judge-file.ts";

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
  assert.deepEqual(findings, []);
  assert.deepEqual(probe?.timings, {
    initialDelayMs: 0,
    periodMs: 10_000,
    timeoutMs: 3000,
    successThreshold: 1,
    failureThreshold: 5,
  });
  assert.equal(containers[0]?.image, "lightninglabs/lnd:v0.18.5-beta");
});

test("what is found in it has its place in the file", async () => {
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

test("a script of the build's folder is judged in place of its call", async () => {
  const text = 'FROM lnd\nCOPY ["check.sh", "/bin/"]\nHEALTHCHECK CMD /bin/check.sh\n';
  const readFile = (path: string) => (path === "check.sh" ? "#!/bin/sh\nlncli state\n" : undefined);
  const { findings } = await judgeFile(
    { file: "lnd/Dockerfile", text },
    { contract: "serving", readFile },
  );
  const found = findings.map(({ rule, position }) => `${rule} ${position?.file}:${position?.line}`);
  assert.deepEqual(found, ["PROBE002 lnd/check.sh:2"]);
});
