import assert from "node:assert/strict";
import { test } from "node:test";
import { checkText } from "../check-file.ts";
import { readSettings } from "../check-settings.ts";

const backend = (name: string, expect: string) => `backend ${name}
    option httpchk GET /v1/state
    ${expect}
    default-server check port 8080 check-ssl verify none on-marked-down shutdown-sessions
    server a lnd-0:10009
    server b lnd-1:10009
`;
const config = backend("lnd_a", "http-check expect string SERVER_ACTIVE") + backend("lnd_b", "#");
const kustomization = "namespace: a\nconfigMapGenerator:\n- {name: a, files: [haproxy.cfg]}\n";
const block = `|\n${config.replace(/^(?=.)/gm, "    ")}`;

/** Returns where the findings of a generated ConfigMap with this value point. */
async function locate(value: string, files: { readonly [file: string]: string }) {
  const text = `apiVersion: v1\ndata:\n  haproxy.cfg: ${value}\nkind: ConfigMap\nmetadata:\n  name: a-123\n`;
  const renderedFrom = Object.entries({ "kustomization.yaml": kustomization, ...files }).map(
    ([file, text]) => ({ file, text }),
  );
  const { findings } = await checkText(
    { file: "kustomization.yaml", text, renderedFrom },
    readSettings("checkFiles", { isLintOnly: true }),
  );
  return findings.map(({ position }) => `${position?.file}:${position?.line}`);
}

test("a finding in a generated ConfigMap points at its line, even if other lines are equal", async () => {
  assert.deepEqual(await locate(block, { "haproxy.cfg": config }), ["haproxy.cfg:8"]);
});

test("a finding points at its line in a file that kustomize writes as a quoted string", async () => {
  const crlf = config.replaceAll("\n", "\r\n");
  assert.deepEqual(await locate(JSON.stringify(crlf), { "haproxy.cfg": crlf }), ["haproxy.cfg:8"]);
});

test("a finding whose line is in no input points at the generator", async () => {
  assert.deepEqual(await locate(block, {}), ["kustomization.yaml:2"]);
});
