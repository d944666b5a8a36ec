import assert from "node:assert/strict";
import { test } from "node:test";
import { findClosestRelease, lndReleases, parseLndRelease, versionChanges } from "./lnd-release.ts";

test("a minor version means its latest patch", () => {
  const versions = ["0.17", "0.20", "v0.21"].map((text) => parseLndRelease(text)?.version);
  assert.deepEqual(versions, ["0.17.5", "0.20.8", "0.21.8"]);
});

test("a release is the same value, whether it is named by its version or by its tag", () => {
  for (const release of lndReleases) {
    assert.equal(parseLndRelease(release.version), release);
    assert.equal(parseLndRelease(`v${release.version}-beta`), release);
  }
});

test("a version that lnd has not tagged is unknown", () => {
  const texts = ["master", "", "0.2", "0.16", "0.21.50", "0.21.99", "0.99", "0.22.0-beta.rc1"];
  assert.deepEqual(texts.filter(parseLndRelease), []);
});

test("a real program is treated like the newest release that is not newer", () => {
  const versions = ["0.21.8", "0.21.99", "0.22.0-beta.rc1", "1.0.0", "0.16.4"];
  assert.deepEqual(
    versions.map((version) => findClosestRelease(version)?.version),
    ["0.21.8", "0.21.8", "0.22.0", lndReleases.at(-1)?.version, undefined],
  );
});

test("every change begins with a tagged release", () => {
  const versions = Object.values(versionChanges).flatMap(({ since }) => since);
  assert.deepEqual(
    versions.filter((version) => !parseLndRelease(version)),
    [],
  );
});
