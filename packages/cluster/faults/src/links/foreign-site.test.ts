import assert from "node:assert/strict";
import { test } from "node:test";
import { isFromForeignSite } from "./foreign-site.ts";

test("programs on this machine and a server's own page are not cross-site", () => {
  for (const host of ["127.0.0.1:2379", "localhost", "LocalHost:80", "[::1]:2379", "[::1]"]) {
    assert.equal(isFromForeignSite({ host }), false, host);
    assert.equal(isFromForeignSite({ host, origin: `http://${host}` }), false, host);
  }
  assert.equal(isFromForeignSite({}), false, "a health check without a Host");
});

test("another Origin is foreign, and so is a name that another site gave this machine", () => {
  for (const origin of [
    "http://example.com",
    "http://127.0.0.1:3000",
    "https://localhost",
    "null",
  ]) {
    assert.equal(isFromForeignSite({ host: "localhost", origin }), true, origin);
    assert.equal(isFromForeignSite({ host: "localhost", origin }, "0.0.0.0"), true, origin);
  }
  for (const host of [
    "example.com",
    "example.com:2379",
    "localhost.example.com",
    "127.0.0.1.nip.io",
    "",
  ]) {
    assert.equal(isFromForeignSite({ host }), true, host);
    assert.equal(isFromForeignSite({ host, origin: `http://${host}` }), true, host);
  }
});

test("a server that listens on another address is called by any of its names", () => {
  assert.equal(isFromForeignSite({ host: "laptop:5170" }, "0.0.0.0"), false);
  assert.equal(
    isFromForeignSite({ host: "laptop:5170", origin: "http://laptop:5170" }, "::"),
    false,
  );
});
