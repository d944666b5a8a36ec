import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

const judge = async (file: string, text: string) => {
  const { kind, judged, findings } = await judgeFile({ file, text }, { contract: "serving" });
  return [kind, judged, findings.map(({ rule, position }) => `${rule}:${position?.line}`).join()];
};
const wrong = "until lncli state | jq -r .State | grep -qx SERVER_ACTIVE; do sleep 1; done";

test("steps of GitHub, GitLab and CircleCI that wait for an lnd are judged", async () => {
  const found = ["workflow", 1, "PROBE001:4"];
  assert.deepEqual(
    await judge("ci.yml", `jobs:\n  a:\n    steps:\n      - run: ${wrong}\n`),
    found,
  );
  assert.deepEqual(
    await judge(".gitlab-ci.yml", `a:\n  script:\n    - make\n    - ${wrong}\n`),
    found,
  );
  const circle = `jobs:\n  a:\n    steps:\n      - run: {command: "${wrong}"}\n`;
  assert.deepEqual(await judge(".circleci/config.yml", circle), found);
});

test("a workflow in which nothing waits has nothing to judge", async () => {
  const text = "jobs:\n  a:\n    steps:\n      - run: lncli getinfo\n";
  assert.deepEqual(await judge("ci.yml", text), ["workflow", 0, ""]);
});
