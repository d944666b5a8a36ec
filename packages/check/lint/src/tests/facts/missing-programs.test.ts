import assert from "node:assert/strict";
import { test } from "node:test";
import type { SourceText } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { judgeFile } from "../../analysis/judge-file.ts";
import {
  composeNode,
  exec,
  healthcheck,
  kubernetesNode,
  probe,
} from "../../testing/advice/deployments.ts";

async function findMissing({ file, text }: SourceText): Promise<string> {
  const { findings } = await judgeFile({ file, text }, { contract: "serving" });
  return findings
    .filter(({ rule }) => rule === "PROBE004")
    .map(({ message }) => message.replace(/^\S+ has /, ""))
    .join();
}

const fails = "the probe fails even when lnd serves";
const curl = "curl -sk https://localhost:8080/v1/state";

test("a probe fails if it needs a program that lnd's image lacks", async () => {
  for (const render of [
    (script: string) => composeNode(healthcheck(script)),
    (script: string) => kubernetesNode(probe(exec(script))),
  ]) {
    await assertRows(
      (script: string) => findMissing(render(script)),
      [
        ["lnclient getinfo", `no lnclient: ${fails}`],
        ["/usr/local/bin/health.sh", `no health.sh: ${fails}`],
        ["sudo lncli state", `no sudo: ${fails}`],
        [`timeout 4 ${curl}`, `no curl since 0.21: ${fails}`],
        ["! lnclient | grep -q WAITING", "no lnclient: the probe passes even when lnd is down"],
        [`${curl} || lncli state`, ""],
        [`if command -v curl; then ${curl}; else lncli state; fi`, ""],
        ["check() { lncli state; }; check", ""],
        ["netstat -ltn | grep -q 10009", ""],
        ["./health.sh", ""],
        ["PATH=/opt lnclient", ""],
      ],
    );
  }
});

test("a program may come from another image, a mount or the container's command", async () => {
  const inCompose = (script: string, fields: string) =>
    composeNode(`${healthcheck(script)}, ${fields}`);
  const inPod = (script: string, fields: string) =>
    kubernetesNode(`${probe(exec(script))}, ${fields}`);
  const prepend = ({ file, text }: SourceText, list: string, item: string) => ({
    file,
    text: text.replace(`${list}: [`, `${list}: [${item}, `),
  });
  const withVolume = (script: string, volume: string) =>
    prepend(composeNode(healthcheck(script)), "volumes", `"${volume}"`);
  const other = composeNode(healthcheck("lnclient"));
  for (const source of [
    { ...other, text: other.text.replace("lightninglabs", "example") },
    inCompose("lnclient", "build: ."),
    withVolume("lnclient", "./lnclient:/usr/bin/lnclient"),
    withVolume("/tools/health", "./tools:/tools"),
    inCompose("lnclient", "environment: {PATH: /tools}"),
    prepend(
      inPod("lnclient", "tty: false"),
      "volumeMounts",
      "{name: lnd, mountPath: /usr/local/bin}",
    ),
    inPod(curl, "command: [sh, -c, 'apk add curl && exec lnd']"),
  ])
    assert.equal(await findMissing(source), "", source.text);
  const withData = withVolume("lnclient", "data:/root/.lnd");
  assert.equal(await findMissing(withData), `no lnclient: ${fails}`);
});
