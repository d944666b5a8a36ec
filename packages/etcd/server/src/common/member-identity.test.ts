import assert from "node:assert/strict";
import { test } from "node:test";
import { computeClusterId, memberIdentity } from "./member-identity.ts";

test("etcd's default flags give etcd's well-known ids", () => {
  const { memberId, clusterId } = memberIdentity(["http://localhost:2380"], "etcd-cluster");
  assert.equal(memberId.toString(16), "8e9e05c52164694d");
  assert.equal(clusterId.toString(16), "cdf818194e3a8c32");
});

test("the members of etcd's Procfile have their well-known ids, and so has their cluster", () => {
  const ids = [3, 1, 2].map(
    (n) => memberIdentity([`http://127.0.0.1:${n}2380`], "etcd-cluster-1").memberId,
  );
  assert.deepEqual(
    [...ids, computeClusterId(ids)].map((id) => id.toString(16)),
    ["fd422379fda50e48", "8211f1d0f64f3269", "91bc3c398fb3c146", "ef37ad9dc622a7c4"],
  );
});
