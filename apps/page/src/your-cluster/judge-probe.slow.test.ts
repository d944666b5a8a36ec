import assert from "node:assert/strict";
import { test } from "node:test";
import { answerProbe } from "./answers.ts";
import { judgeProbe } from "./judge-probe.ts";

const answer = async (text: string) => answerProbe(await judgeProbe(text));
const asYaml = (command: string) => JSON.stringify({ exec: { command: ["sh", "-c", command] } });

test("a syntax error is named, in a command and in YAML", async () => {
  const command = 'lncli state | grep -q "SERVER_ACTIVE';
  for (const text of [command, asYaml(command)])
    assert.match((await answer(text)).rest, /unexpected EOF while looking for matching `"'\.$/);
});

test("curl is never advised, and a command that needs it is told about lnd's image", async () => {
  const command = "curl -m 1 -fks https://localhost:8080/v1/state";
  const checked = `${command} | grep -q SERVER_ACTIVE`;
  assert.equal((await answer(checked)).lead, "Yes, if your image has curl");
  for (const text of [command, checked, asYaml(checked)]) {
    const { rest, caveat, fix = "" } = await answer(text);
    assert.match(`${rest} ${caveat}`, /no curl since 0\.21/);
    assert.match(fix, /^Use lncli/);
  }
});

test("a curl command keeps its own caveat, which is no reason for a yes", async () => {
  const { lead } = await answer(
    "curl -fks https://localhost:8080/v1/state | grep -q SERVER_ACTIVE",
  );
  assert.equal(lead, "Yes, with a caveat, if your image has curl");
});

test("the advice is something that the page can take", async () => {
  const { fix } = await answer(asYaml("timeout 4 lncli state | grep -q SERVER_ACTIVE"));
  assert.match(fix ?? "", /^Set timeoutSeconds: 5,/);
  assert.match((await answer("lncli getinfo")).rest, /from SERVER_ACTIVE \(PROBE010\)\.$/);
  assert.match((await answer("true")).rest, /no command that queries lnd/);
  assert.equal((await answer("my-check")).lead, "Unknown");
});
