import assert from "node:assert/strict";
import { test } from "node:test";
import { buildHistory } from "../scripts/lnd-history/build-history.ts";
import type { ReleaseSource } from "../scripts/lnd-history/release-tags.ts";
import { apiHistory } from "./gen/lnd-history.ts";
import { lndSchema } from "./gen/lnd-schema.ts";
import { getApiEvents } from "./lnd-history.ts";

function createSource(version: string, files: Readonly<Record<string, string>>): ReleaseSource {
  const all: typeof files = { "make/release_flags.mk": "RELEASE_TAGS = walletrpc", ...files };
  return { version, paths: Object.keys(all), read: (path) => all[path] ?? assert.fail(path) };
}

const withProto = (version: string, definitions: string, yaml = "") =>
  createSource(version, {
    "lnrpc/lightning.proto": `syntax = "proto3"; package lnrpc; ${definitions}`,
    "lnrpc/lightning.yaml": yaml,
  });

test("the .proto files have every field of every release", () => {
  const missing = Object.keys(apiHistory).filter((key) => {
    const [, type = "", name] = /^field (.*)\.(\w+)$/.exec(key) ?? [];
    return name !== undefined && !lndSchema.messages[type]?.some((field) => field.name === name);
  });
  assert.deepEqual(missing, []);
});

test("a field that a patch added can be removed again", () => {
  assert.deepEqual(getApiEvents("field walletrpc.LeaseOutputRequest.release_after_spend_confs"), {
    added: "0.21.4",
    removed: "0.22",
  });
});

test("the history has a row for each element that differs between releases", () => {
  const { history } = buildHistory([
    withProto("0.21.0", "message A { string kept = 1; string old = 2; string gone = 3; }"),
    withProto("0.21.1", "message A { string kept = 1; string old = 2 [deprecated = true]; }"),
  ]);
  assert.deepEqual(history.releases, ["0.21.0", "0.21.1"]);
  assert.deepEqual(Object.fromEntries(history.rows), {
    "field lnrpc.A.gone": "+-",
    "field lnrpc.A.old": "+d",
  });
});

test("a generated .proto file keeps a removed field in its place, and has the routes", () => {
  const service = "service L { rpc Get (A) returns (stream A); }";
  const { protos } = buildHistory([
    withProto("0.21.0", `${service} message A { bool a = 1; bool gone = 2; bool c = 3; }`),
    withProto(
      "0.22.0",
      `${service} message A { bool a = 1; bool c = 3; optional bool d = 4; oneof e { bool f = 5; } }`,
      '- selector: lnrpc.L.Get\n  # get: "/old"\n  post: "/v1/a"\n  body: "*"',
    ),
  ]);
  const text = protos.get("lnd/lightning.proto")?.replace(/\s+/g, " ");
  assert.equal(
    text?.slice(text.indexOf("service")),
    'service L { rpc Get(A) returns (stream A) { option (google.api.http) = { post: "/v1/a" body: "*" }; } } ' +
      "message A { bool a = 1; bool gone = 2; bool c = 3; optional bool d = 4; oneof e { bool f = 5; } } ",
  );
});

test("flags get their group's namespace, and come only from the files of a release build", () => {
  const struct = (name: string, field: string) => `type ${name} struct {\n\t${field}\n}\n`;
  const { history } = buildHistory([
    createSource("0.21.0", {}),
    createSource("0.22.0", {
      "config.go": `import "github.com/lightningnetwork/lnd/lncfg"\n${struct("Config", 'DB *lncfg.DB `group:"db" namespace:"db"`')}`,
      "lncfg/dev.go": `//go:build dev\n${struct("DB", 'Unsafe bool `long:"unsafe"`')}`,
      "lncfg/db.go": `//go:build !dev && (js || walletrpc)\n${struct("DB", 'Old bool `long:"old" hidden:"true"`')}`,
    }),
  ]);
  assert.deepEqual(Object.fromEntries(history.rows), { "flag db.old": "-d" });
});
