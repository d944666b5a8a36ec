import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeIn } from "./shell.ts";

const serves = "lncli state | grep -q SERVER_ACTIVE";
const onStandbyAndLeader = (script: string) =>
  judgeIn(["WAITING_TO_START", "SERVER_ACTIVE"], script);

test("set -e ends a script at a failing command", async () => {
  for (const body of [serves, `(${serves})`, `f() { ${serves}; true; }; f`, `true && ${serves}`]) {
    assert.deepEqual(await onStandbyAndLeader(`set -e; ${body}; exit 0`), ["no", "yes"], body);
    assert.deepEqual(await onStandbyAndLeader(`${body}; exit 0`), ["yes", "yes"], body);
  }
});

test("set -e ignores a command whose result is tested, and set +e turns it off", async () => {
  for (const body of [
    `if ${serves}; then :; fi`,
    `${serves} && true`,
    `! ${serves}`,
    `set +e; ${serves}`,
  ]) {
    assert.deepEqual(await onStandbyAndLeader(`set -e; ${body}; exit 0`), ["yes", "yes"], body);
  }
});

test("lncli reaches the node through each wrapper and its flags", async () => {
  const wrappers = [
    "timeout -s KILL 5",
    "sudo -u lnd",
    "runuser -u lnd --",
    "nice -n 5",
    "gosu lnd",
    "docker --context lab exec -u lnd lnd",
    "podman --connection lab exec lnd",
    "docker compose -f lab.yaml exec -T lnd",
    "docker-compose -p lab exec lnd",
    "kubectl -n lab exec lnd-0 --",
  ];
  for (const wrapper of wrappers) {
    assert.deepEqual(await onStandbyAndLeader(`${wrapper} ${serves}`), ["no", "yes"], wrapper);
  }
});
