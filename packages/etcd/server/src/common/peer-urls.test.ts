import assert from "node:assert/strict";
import { test } from "node:test";
import { parsePeerUrls } from "./peer-urls.ts";

test("peer URLs have a scheme, a host and a port, and are sorted", () => {
  assert.deepEqual(
    parsePeerUrls([" http://b:2 ", "HTTPS://[::1]:1", "http://10.0.0.1:", "unix://any/thing"]),
    ["http://10.0.0.1:", "http://b:2", "https://[::1]:1", "unix://any/thing"],
  );
});

test("an empty list and any other URL are refused", () => {
  const unfit = [
    "",
    "foo",
    "http://h",
    "http://h:1/",
    "http://h:1/x",
    "ftp://h:1",
    "http://h:x",
    "h:1",
  ];
  for (const urls of [[], ...unfit.map((url) => [url]), ["http://h:1", "foo"]]) {
    assert.throws(() => parsePeerUrls(urls), { reason: "badMemberUrls" }, String(urls));
  }
});
