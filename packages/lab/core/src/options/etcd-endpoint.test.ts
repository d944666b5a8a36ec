import assert from "node:assert/strict";
import { test } from "node:test";
import { parseEtcdEndpoints } from "./etcd-endpoint.ts";

test("a URL with credentials is rejected without printing the password", () => {
  assert.throws(
    () => parseEtcdEndpoints(["http://root:hunter2,x@127.0.0.1:2379"]),
    ({ message }: Error) => message.includes("etcdUser") && !message.includes("hunter2"),
  );
});
