import assert from "node:assert/strict";
import { test } from "node:test";
import { Redactor, redactText } from "./redactor.ts";

test("credentials are recognised by what is written around them", () => {
  for (const template of [
    "lnd --bitcoind.rpcpass=X --other",
    "tool --password X --other",
    '{"password": "X"}',
    "export API_TOKEN='X'",
    "host=db password=X dbname=lnd",
    "postgres://lnd:X@db:5432/lnd",
    "curl -u me:X https://lnd",
    "stats auth admin:X",
    "user admin insecure-password X",
    "curl -H 'Authorization: Bearer X' https://lnd",
    'printf "%s\\n" X | lncli unlock --stdin',
    'lncli unlock --stdin <<< "X"',
    "lncli unlock --stdin <<'EOF'\nX\nEOF",
    'CMD ["wget", "--password", "X", "https://lnd"]',
    '["curl", "-u", "me:X"]',
    "args:\n  - --bitcoind.rpcpass\n  - X\n  - --other",
    "ENV RPCPASS X",
    "DB_PASSWORD_2=X",
    "http-check send hdr x-api-key X",
    "auth_pass X",
  ]) {
    assert.equal(redactText(template.replace("X", "s3cr!t")), template.replace("X", "***"));
  }
});

test("references to credentials, and look-alikes, are left alone", () => {
  for (const text of [
    "--bitcoind.rpcpass=$(RPCPASS)",
    'PASSWORD="$FROM_ENV"',
    "--wallet-unlock-password-file=/secrets/password",
    "proxy_pass https://lnd:8080;",
    "secret: {secretName: lnd}",
    "automountServiceAccountToken: false",
    "docker exec -u 1000:1000 lnd lncli state",
    'echo "$PASSWORD" | lncli unlock --stdin',
    "lncli unlock --stdin <<EOF\n$PASSWORD\nEOF",
    '["--password", "--other"]',
    "bitcoind.rpcpass=$RPCPASS",
    "bitcoind.rpcpass = {{ .Values.password }}",
  ]) {
    assert.equal(redactText(text), text);
  }
});

test("a known secret is hidden elsewhere too, but a short one not inside a word", () => {
  assert.equal(redactText("pass=test; echo test latest"), "pass=***; echo *** latest");
});

test("masking keeps lines and columns", () => {
  const text = "kind: Secret\nstringData:\n  a: |\n    one two\n  b: x\ntype: Opaque\n";
  const masked = "kind: Secret\nstringData:\n  a: *\n    *** ***\n  b: *\ntype: Opaque\n";
  assert.equal(new Redactor().mask({ file: "a.yaml", text }), masked);
});

test("kubectl's copy of a Secret in an annotation is masked", () => {
  const text = `kind: Secret
metadata:
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"stringData":{"a":"hunter2"}}'
`;
  assert.doesNotMatch(new Redactor().mask({ file: "a.yaml", text }), /hunter2/);
});
