import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

const backend = `backend state
  option httpchk GET /v1/state
  http-check expect string SERVER_ACTIVE
  server lnd-1 10.0.0.1:8080 check check-ssl verify none
  server lnd-2 10.0.0.2:8080 check check-ssl verify none
`;
const tracker = (options: string) => `listen grpc
  bind :10009
  server lnd-1 10.0.0.1:10009 track state/lnd-1 ${options}
  server lnd-2 10.0.0.2:10009 track state/lnd-2 ${options}
`;

async function listSubjects(text: string) {
  const { findings } = await judgeFile({ file: "haproxy.cfg", text }, { contract: "serving" });
  return findings.filter(({ rule }) => rule === "PROXY003").map(({ subject }) => subject);
}

test("PROXY003 ignores a backend that only runs health checks for others", async () => {
  const sound = backend + tracker("on-marked-down shutdown-sessions");
  assert.deepEqual(await listSubjects(sound), []);
  assert.deepEqual(await listSubjects(backend + tracker("")), ["listen grpc"]);
  assert.deepEqual(await listSubjects(backend), ["backend state"]);
  const withoutFrontends = sound.replace("listen grpc\n  bind :10009", "backend grpc");
  assert.deepEqual(await listSubjects(withoutFrontends), ["backend state"]);
  for (const route of [
    "frontend rest\n  bind :8080\n  default_backend state\n",
    "frontend rest\n  bind :8080\n  use_backend %[req.ssl_sni]\n",
    "defaults\n  default_backend state\nfrontend rest\n  bind :8080\n",
  ])
    assert.deepEqual(await listSubjects(sound + route), ["backend state"], route);
});
