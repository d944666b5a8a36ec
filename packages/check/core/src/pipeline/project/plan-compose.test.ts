import assert from "node:assert/strict";
import { test } from "node:test";
import { planComposeProjects } from "./plan-compose.ts";

test("the target of extends is no project of its own", () => {
  const base = { file: "deploy/base.yml", text: "services:\n  node: {image: example/app}\n" };
  const main = {
    file: "deploy/compose.yml",
    text: "services:\n  a: {extends: {file: ./base.yml, service: node}}\n",
  };
  const sources = [base, main].map((source) => ({ ...source, isInFolder: true }));
  const { handledFiles } = planComposeProjects(sources, ["deploy"]);
  assert.ok(handledFiles.some(({ file }) => file === base.file));
});
