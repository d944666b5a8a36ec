import assert from "node:assert/strict";
import { test } from "node:test";
import { parseImageVersion } from "./lnd-image.ts";

const digest = `@sha256:${"0".repeat(64)}`;

for (const [image, expected] of [
  ["lightninglabs/lnd:v0.18.5-beta", "18.5"],
  ["lightninglabs/lnd:v0.19.0-beta.rc2", "19.0"],
  [`lightninglabs/lnd:v0.18.5-beta${digest}`, "18.5"],
  [`lightninglabs/lnd${digest}`, undefined],
  ["registry.example:5000/lightninglabs/lnd:v0.20.0-beta", "20.0"],
  ["registry.example:5000/lnd", undefined],
  ["polarlightning/lnd:0.18.3-beta", "18.3"],
  ["example/docker-lnd:v0.17.4-beta", "17.4"],
  ["example/lnd:0.3.1", undefined],
  ["lightninglabs/lndinit:v0.1.33-beta-lnd-v0.20.0-beta", "20.0"],
  [`lightninglabs/lndinit:v0.1.26-beta-lnd-v0.18.5-beta${digest}`, "18.5"],
  ["lightninglabs/lndinit:v0.1.33-beta", undefined],
  ["lightninglabs/lightning-terminal:v0.14.1-alpha", undefined],
  ["example/litd:v0.14.1-beta", undefined],
] as const) {
  test(`the version of lnd in ${image.slice(0, 70)} is ${expected ?? "unknown"}`, () => {
    const version = parseImageVersion(image);
    assert.equal(version && `${version.minor}.${version.patch}`, expected);
  });
}
