import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import { ProbeError } from "../common/run-settings.ts";
import { checkPrograms, localProgram } from "./tools.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
writeFileSync(join(folder, "jq"), "", { mode: 0o755 });
after(() => rmSync(folder, { recursive: true, force: true }));

const check = (script: string) => () => checkPrograms(["sh", "-c", script], folder);

test("a missing program is reported with how to install it", posixOnly, () => {
  for (const script of [
    "curl -s x",
    "set -e; curl x | jq .state",
    "if ! curl x; then exit 1; fi",
    "X=1 curl x",
    'state="$(curl x)"',
    "nohup curl x",
    "until curl x; do sleep 1; done",
    "true && curl x",
  ]) {
    assert.throws(check(script), /needs curl, which this machine does not have: .* curl/);
  }
  assert.throws(
    () => checkPrograms(["/bin/grpc_health_probe", "-addr=:1"], folder),
    /from its project's releases/,
  );
  assert.throws(check("timeout 5 true"), /needs timeout/);
});

test(
  "a program is found where the author's image has it, on the PATH, or in the lab",
  posixOnly,
  () => {
    assert.equal(localProgram(join(folder, "jq"), ""), join(folder, "jq"));
    assert.equal(localProgram("/opt/image/bin/jq", folder), "jq");
    assert.equal(localProgram("/bin/lncli", ""), "lncli");
    assert.throws(() => localProgram("/scripts/ready.sh", folder), ProbeError);
  },
);

test("a word that is not in a command position is not a program", posixOnly, () => {
  for (const script of [
    "jq .curl",
    "echo use curl",
    "grep -q 'docker|curl' x",
    "my-curl x",
    "jq . curl.json",
  ]) {
    assert.doesNotThrow(check(script), script);
  }
});

test("a command that would act on this machine is not run", () => {
  for (const script of [
    "docker exec lnd lncli state",
    "lncli state || systemctl restart lnd",
    "kubectl get pods",
  ]) {
    assert.throws(
      check(script),
      (error) => error instanceof ProbeError && /is not run here/.test(error.message),
    );
  }
});
