import assert from "node:assert/strict";
import { test } from "node:test";
import { readSettings } from "@leaderlab/check-lint";
import { checkText } from "../check-file.ts";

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
    readSettings("checkPaths", { isLintOnly: true }),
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

const sidecar = `        - name: exporter
          image: example/exporter
          args:
            - --port=9092
`;
/** Renders a cluster whose nodes share no certificate. `flags` are further lines of lnd's args. */
const cluster = (name: string, flags: readonly string[]) => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec:
  replicas: 3
  template:
    spec:
      containers:
${sidecar}        - name: ${name}
          image: lightninglabs/lnd:v0.20.0-beta
          args:
            - --bitcoin.signet
            - --bitcoin.node=neutrino
            - --db.backend=etcd
            - --db.etcd.host=etcd:2379
            - --cluster.enable-leader-election
${flags.map((flag) => `            ${flag}\n`).join("")}`;

/** Returns the line of the template that ROUTE006 points at. */
async function locateCertificate(written: readonly string[], rendered: readonly string[]) {
  const template = { file: "c/templates/lnd.yaml", text: cluster("{{ .Chart.Name }}", written) };
  const subchart = { file: "c/charts/other/templates/lnd.yaml", text: cluster("lnd", rendered) };
  const text = `---\n# Source: c/templates/lnd.yaml\n${cluster("lnd", rendered)}`;
  const { findings } = await checkText(
    { file: "c", text, renderedFrom: [subchart, template] },
    readSettings("checkPaths", { isLintOnly: true }),
  );
  const position = findings.find(({ rule }) => rule === "ROUTE006")?.position;
  assert.equal(position?.file, template.file);
  const lines = template.text.split("\n");
  assert.ok(position.line > lines.indexOf("            - --port=9092") + 1, "it is in the sidecar");
  return lines[position.line - 1]?.trim();
}

test("a finding about a flag points at the template's line that produces it", async () => {
  const flag = "- --tlscertpath=/tls/tls.cert";
  for (const line of [
    "- --tlscertpath={{ .Values.tls.dir }}/tls.cert",
    '- "--tlscertpath={{ .Values.tls.path }}"',
    '- {{ printf "--tlscertpath=%s" .Values.tls.path }}',
  ])
    assert.equal(await locateCertificate([`# ${flag}`, line], [flag]), line);
  assert.equal(await locateCertificate(["{{- toYaml .Values.args }}"], [flag]), "args:");
});

test("a finding about a certificate that no flag names points at lnd's container", async () => {
  for (const flags of [[], ["- --tlsextradomain=lnd"]])
    assert.equal(await locateCertificate(flags, flags), "- name: {{ .Chart.Name }}");
});
