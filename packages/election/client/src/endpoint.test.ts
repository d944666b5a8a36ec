import assert from "node:assert/strict";
import { test } from "node:test";
import { allowsProxy, parseEndpoint } from "./endpoint.ts";

test("endpoints are parsed as in Go's client", () => {
  const cases = [
    ["127.0.0.1:2379", "127.0.0.1:2379", "127.0.0.1", false],
    ["http://etcd:2379/", "etcd:2379", "etcd", false],
    ["HTTPS://user:pw@etcd:2379/v3?x#y", "etcd:2379", "etcd", true],
    ["https://[::1]:2379", "[::1]:2379", "::1", true],
    ["unix:///run/etcd.sock", "unix:/run/etcd.sock", "etcd.sock", false],
    ["unixs://localhost:2379", "unix:localhost:2379", "localhost", true],
  ] as const;
  for (const [text, ...expected] of cases) {
    const { address, host, requiresTls } = parseEndpoint(text);
    assert.deepEqual([address, host, requiresTls], expected, text);
  }
});

test("https_proxy applies to remote hosts only, and http_proxy never applies", () => {
  const env = { https_proxy: "http://proxy.test" };
  for (const local of ["localhost:1", "127.8.0.1:1", "[::1]:1", "unix:///etcd.sock"]) {
    assert.equal(allowsProxy(parseEndpoint(local), env), false, local);
  }
  for (const remote of ["etcd.test:1", "127.etcd.test:1", "[2001:db8::1]:1"]) {
    assert.equal(allowsProxy(parseEndpoint(remote), env), true, remote);
    assert.equal(allowsProxy(parseEndpoint(remote), { http_proxy: "http://proxy.test" }), false);
  }
});
