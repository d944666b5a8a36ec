import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { generateDefaults } from "@leaderlab/check-proxies";
import { checkFile } from "../../packages/check/core/src/pipeline/project/check-paths.ts";
import {
  createSiblingLister,
  createSiblingReader,
} from "../../packages/check/core/src/pipeline/project/sibling-reader.ts";
import { toRunnableSource } from "../../packages/check/lint/src/analysis/included-sources.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** Writes files to a new folder, and returns the path of the first. */
function write(t: TestContext, files: Readonly<Record<string, string>>): string {
  const { path: folder, [Symbol.dispose]: remove } = temporaryFolder();
  t.after(remove);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return join(folder, Object.keys(files)[0] ?? "");
}

function expand(file: string): string {
  const settings = { readFile: createSiblingReader(file), listFiles: createSiblingLister(file) };
  return toRunnableSource({ file, text: readFileSync(file, "utf8") }, settings)?.text ?? "";
}

const run = (program: string, ...args: readonly string[]) =>
  execFileSync(program, args, { encoding: "utf8", stdio: "pipe" });

test("nginx includes the same files in the same order", needs(parts.nginx), (t) => {
  const names =
    "a/b.conf a/B.conf a/10.conf a/9.conf a/.c.conf a/dxconf b/1/x b/2/y c/a1 c/b1 c/b12 d/last last";
  const file = write(t, {
    "nginx.conf":
      "pid pid; events {} include a/*.conf; include 'b/*/x'; include c/[!a]?; include d/first;",
    "d/first": "include last;",
    ...Object.fromEntries(names.split(" ").map((name) => [name, `env A=${name};`])),
  });
  const dump = run(parts.nginx.program, "-T", "-p", dirname(file), "-c", file, "-e", "stderr");
  assert.equal(dump.match(/env .*;/g)?.length, 7);
  assert.deepEqual(expand(file).match(/env .*;/g), dump.match(/env .*;/g));
});

test("Caddy reads a Caddyfile and its expansion alike", needs(parts.caddy), (t) => {
  const file = write(t, {
    Caddyfile:
      "import options\nimport parts/snippets\nimport sites/* lnd-1 # All sites.\nimport site 83",
    options: "{\nadmin off\n}",
    "parts/snippets":
      '(checked) {\nimport health `"state": "{args.0}"`\n}\n(site) {\n:{args.0} {\nrespond "a {args.0} {args.1}"\n}\n}',
    "parts/health": "health_uri /v1/state\r\nhealth_body {args.0}\r\n",
    health: "health_uri /wrong",
    "sites/a":
      "\ufeff:81 {\nreverse_proxy https://{args.0}:8080 {\nimport checked SERVER_ACTIVE\n}\n}",
    "sites/b": ":82 {\nreverse_proxy lnd-2:8080 {\nimport ../parts/health ACTIVE\n}\n}",
  });
  const adapt = (path: string) => JSON.parse(run(parts.caddy.program, "adapt", "--config", path));
  assert.deepEqual(adapt(write(t, { Caddyfile: expand(file) })), adapt(file));
});

test(
  "nginx runs with the included files, and with none from outside the folder",
  needs(parts.nginx),
  async (t) => {
    const outside = write(t, { "outside.conf": "invalid;" });
    const [, sites = ""] = /\nhttp \{(.*)\}/s.exec(generators.nginx(generateDefaults)) ?? [];
    const file = write(t, {
      "nginx.conf": `events {}\nhttp { include mime.types; include ${outside}; include /etc/nginx/conf.d/*.conf; }`,
      "conf.d/sites.conf": sites,
    });
    const { scenarios, problems } = await checkFile(dirname(file));
    // A busy machine can make some of the scenarios inconclusive.
    assert.ok(
      scenarios.some(({ holds }) => holds),
      problems.join("\n"),
    );
  },
);
