import assert from "node:assert/strict";
import { test } from "node:test";
import type { LabManifest } from "./lab-manifest.ts";
import { migrateReleases, pinReleases } from "./stored-releases.ts";

const empty: LabManifest = {
  isComplete: true,
  nodes: 1,
  peers: [],
  channels: [],
  flags: {},
  ports: {},
};

/** Returns a manifest that names a version in every place where one can stand. */
const naming = (version: string): LabManifest => ({
  ...empty,
  flags: { "lnd-version": [version], "lnd-flag": ["--alias=master", `--sim.version=${version}`] },
  nodeSettings: [
    { name: "alice", version },
    { name: "bob", version: "" },
  ],
});

test("a lab that 1.0.0 stored without a version stays on 0.21.8", () => {
  assert.deepEqual(migrateReleases(empty), { ...empty, defaultVersion: "0.21.8" });
});

for (const [stored, release] of [
  ["master", "0.22.0"],
  ["v0.21.99-beta", "0.22.0"],
  ["0.21", "0.21.0"],
  ["v0.20", "0.20.1"],
  ["0.19", "0.19.3"],
  ["v0.18.2-beta", "0.18.2"],
  ["0.21.50", "0.21.8"],
] as const) {
  test(`a lab that 1.0.0 stored as ${stored} opens as ${release}`, () => {
    assert.deepEqual(migrateReleases(naming(stored)), {
      ...naming(release),
      defaultVersion: "0.21.8",
    });
  });
}

test("a new lab stores the patch that a minor version means, and is not migrated", () => {
  const pinned = pinReleases({ ...naming("0.21"), defaultVersion: "0.22.0" });
  assert.deepEqual(migrateReleases(pinned), { ...naming("0.21.8"), defaultVersion: "0.22.0" });
});

test("a lab that 1.0.0 stored with a flag of master gets that flag's name in 0.22.0", () => {
  const flags = { "lnd-flag": ["--remotesigner.experimentalrequesttimeout=9s"] };
  assert.deepEqual(migrateReleases({ ...empty, flags }).flags, {
    "lnd-flag": ["--remotesigner.requesttimeout=9s"],
  });
});
