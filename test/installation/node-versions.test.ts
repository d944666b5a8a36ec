import { test } from "node:test";
import { findExamples } from "../embedding/documented-examples.ts";
import { needs, parts } from "../harness/required-part.ts";
import { installWithExamples, runExamples } from "./installed-examples.ts";

const examples = findExamples();
const connecting = examples.filter(
  ({ runner, code }) => runner === "node:test" && /\bmacaroon\b/.test(code),
);
const firstSweep = connecting.filter(({ name }) => name.startsWith("docs/guides/failover.md"));
/** All examples run on the oldest Node. Newer ones are stricter about TLS, so they connect to a node. */
const versions = [
  ["20.19", parts.node20, examples],
  ["22", parts.node22, firstSweep],
  ["24", parts.node24, firstSweep],
  ["26", parts.node26, connecting],
] as const;
const needed = needs(parts.dash, parts.curl, parts.jq, ...versions.map(([, node]) => node));

test("the examples run on each supported Node", { ...needed, timeout: 900_000 }, async (t) => {
  using copy = await installWithExamples(examples);
  for (const [version, node, chosen] of versions) {
    for (const runner of new Set(chosen.map((example) => example.runner))) {
      const own = chosen.filter((example) => example.runner === runner);
      await t.test(`${runner} on Node ${version}`, () =>
        runExamples(copy.withNode(node.program), runner, own),
      );
    }
  }
});
