import assert from "node:assert/strict";
import { test } from "node:test";
import { generateKubernetes } from "@leaderlab/check-formats";
import { itemsAt, readYaml, toPlainValue } from "@leaderlab/check-model";
import { generateDefaults } from "@leaderlab/check-proxies";
import { createFakeEnvironment, loadLndConfig } from "@leaderlab/lnd-node";
import { judgeFile } from "../../analysis/judge-file.ts";

const source = { file: "lnd.yaml", text: generateKubernetes(generateDefaults) };

test("the generated cluster survives a failover, a new version and a drain, on each version of Kubernetes", async () => {
  for (const kubernetes of ["1.34", "1.35", "1.37"]) {
    const { survivals = [] } = await judgeFile(source, { contract: "serving", kubernetes });
    assert.deepEqual(
      survivals.flatMap(({ answers }) =>
        answers.map(({ question, holds }) => `${question} ${holds}`),
      ),
      ["failover true", "rollout true", "drain true"],
    );
    assert.match(
      survivals[0]?.answers[2]?.detail ?? "",
      /^clients have no node for about \d+ s, or about [23] min.* if all machines are drained in a row \(one run\)$/,
    );
  }
});

test("lnd accepts the generated flags, with the variables and the file that its pod has", () => {
  const root = readYaml(source)
    .map((document) => document.root)
    .find((one) => itemsAt(one, "spec", "template", "spec", "containers").length > 0);
  const [container] = itemsAt(root, "spec", "template", "spec", "containers");
  const names = itemsAt(container, "env").map(
    (entry) => (toPlainValue(entry) as { name: string }).name,
  );
  const args = itemsAt(container, "args").map((arg) =>
    String(toPlainValue(arg)).replace(/\$\((\w+)\)/g, (_whole, name) => {
      assert.ok(names.includes(name), name);
      return name.toLowerCase();
    }),
  );
  const files = { "/secrets/wallet-password": "a password" };
  const outcome = loadLndConfig(args, createFakeEnvironment({ hostName: "lnd-0", files }));
  assert.equal(outcome.outcome, "config", JSON.stringify(outcome));
});
