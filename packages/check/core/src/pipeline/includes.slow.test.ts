import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { configObject } from "@leaderlab/check-formats/testing";
import { proposeFixes } from "@leaderlab/check-lint";
import { soundCompose, soundManifest } from "@leaderlab/check-lint/testing";
import { overallOutcome } from "@leaderlab/check-report";
import { checkPaths } from "./project/check-paths.ts";

type Files = Readonly<Record<string, string>>;

const temporary = mkdtempSync(join(tmpdir(), "includes-"));
after(() => rmSync(temporary, { recursive: true }));

function write(files: Files): string {
  const folder = mkdtempSync(join(temporary, "0"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

async function check(files: Files | string, { path = "", isLintOnly = true } = {}) {
  const folder = typeof files === "string" ? files : write(files);
  const reports = await checkPaths([join(folder, path)], { isLintOnly });
  const shorten = (text: string) => text.replaceAll(`${folder}/`, "");
  return {
    outcome: overallOutcome(reports),
    targets: reports.map(({ target }) => shorten(target)),
    /** Where the short timeout is reported. */
    timeouts: reports
      .flatMap(({ findings }) => findings.filter(({ rule }) => rule === "PROXY004"))
      .map(({ position }) => shorten(`${position?.file}:${position?.line}`)),
    problems: shorten(reports.flatMap(({ problems }) => problems).join("\n")),
    json: JSON.stringify(reports),
  };
}

const main = (target: string) => `events {}\nhttp { include ${target}; }\n`;
const site = (target: string, host = "leader-proxy") =>
  `server {\nlisten 10009 http2; client_body_timeout 24h; client_max_body_size 0;\ngrpc_read_timeout 24h;\nlocation / {\ngrpc_pass grpcs://${host}:10009; # lnd\ninclude ${target};\n}\n}\n`;
const short = "# For lnd.\ngrpc_read_timeout 5s;";
const sound = "grpc_read_timeout 48h; # No line break follows.";
const nested = (text: string, prefix = "") => ({
  "nginx.conf": main(`${prefix}conf.d/*.conf`),
  "conf.d/a.conf": site(`${prefix}snippets/lnd.conf`),
  "snippets/lnd.conf": text,
});

test("nested includes are judged once, as part of the main file, and findings point into them", async () => {
  for (const prefix of ["", "./", "/etc/nginx/", "/usr/local/openresty/nginx/conf/"]) {
    for (const path of ["", "nginx.conf"]) {
      const { targets, timeouts } = await check(nested(short, prefix), { path });
      assert.deepEqual([targets, timeouts], [["nginx.conf"], ["snippets/lnd.conf:2"]]);
      assert.equal((await check(nested(sound, prefix), { path })).outcome, "holds");
    }
  }
});

test("a site's includes start at nginx's folder, and a site that is enabled by a link is judged once", async () => {
  const files = { "sites-available/a": site("b.inc"), "b.inc": short };
  assert.deepEqual((await check(files)).timeouts, ["b.inc:2"]);
  const folder = write({
    ...files,
    "nginx.conf": main("sites-enabled/*"),
    "sites-enabled/.keep": "}",
  });
  symlinkSync("../sites-available/a", join(folder, "sites-enabled/a"));
  const { targets, timeouts } = await check(folder);
  assert.deepEqual([targets, timeouts], [["nginx.conf"], ["b.inc:2"]]);
});

test("a file that is missing or outside the checked folder is named, and the proxy is not started", async () => {
  const folder = write({ "in/nginx.conf": "", "in/a.inc": short, "out.inc": short });
  symlinkSync("../out.inc", join(folder, "in/link.inc"));
  const outside = [
    "../out.inc",
    "../*.inc",
    "/etc/nginx/../out.inc",
    `${folder}/out.inc`,
    "link.inc",
  ];
  for (const target of ["b.inc", "b/*.inc", "[z-a]", "/srv/a.inc", ...outside]) {
    writeFileSync(join(folder, "in/nginx.conf"), site(target));
    const { outcome, timeouts, problems } = await check(folder, { path: "in", isLintOnly: false });
    assert.deepEqual([outcome, timeouts], ["could-not-run", []], target);
    assert.ok(problems.includes(`add ${target.replace(`${folder}/`, "")} to the`), problems);
  }
});

test("cycles, syntax errors and includes beyond the limits are inconclusive", async () => {
  const chain = (length: number, copies: number) =>
    Object.fromEntries(
      Array.from({ length }, (_, n) => [`${n}.i`, `include ${n + 1}.i;`.repeat(copies)]),
    );
  const cases: readonly (readonly [Files, RegExp])[] = [
    [nested("include conf.d/a.conf;"), /^snippets\/lnd.conf:1:1: .*cycle/],
    [nested("include nginx.conf;"), /cycle/],
    [nested("\ngrpc_read_timeout 1h"), /^snippets\/lnd.conf:2:1: this directive has no ;$/],
    [{ ...nested("include 0.i;"), ...chain(40, 1) }, /30 levels/],
    [{ ...nested("include 0.i;"), ...chain(20, 2) }, /5000 includes/],
    [{ ...nested("include a.i; include a.i;"), "a.i": "# a\n".repeat(150_000) }, /1 MiB/],
    [
      {
        Caddyfile: "import a lnd",
        a: `import b ${"{args[:]} ".repeat(2000)}`,
        b: `c ${"{args[:]} ".repeat(2000)}`,
      },
      /1 MiB/,
    ],
  ];
  for (const [files, expected] of cases) assert.match((await check(files)).problems, expected);
});

test("an ignore comment works in an included file, and a malformed one is reported", async () => {
  const silenced = await check(nested(`${short} # leaderlab-ignore PROXY004: no streams`));
  assert.deepEqual([silenced.outcome, silenced.timeouts], ["holds", []]);
  const malformed = await check(nested(`# leaderlab-ignore PROXY004\n${sound}`));
  assert.match(malformed.problems, /^snippets\/lnd.conf:1:/);
});

test("fix edits only the file that it is given", async () => {
  const fix = (text: string, included: string) =>
    proposeFixes({ file: "./nginx.conf", text }, { contract: "serving", readFile: () => included });
  const elsewhere = await fix(site("a.inc"), short);
  assert.equal(elsewhere.diff, "");
  assert.match(elsewhere.unmended[0]?.reason ?? "", /a\.inc/);
  const text = `include a.inc;\n${site("a.inc")}`;
  const withTimeout = (time: string) =>
    text.replace("location / {", `$& grpc_read_timeout ${time};`);
  assert.equal((await fix(withTimeout("5s"), "gzip off;\n\n")).text, withTimeout("24h"));
});

test("a script in an included file keeps nginx from being started", async () => {
  const { json } = await check(nested("log_by_lua_file a.lua;"), { isLintOnly: false });
  assert.match(json, /log_by_lua_file runs a program/);
});

test("a secret that an included file defines is masked", async () => {
  const { json } = await check(nested("# password=hunter2222\ninclude hunter2222;"));
  assert.match(json, /add \*\*\* to the/);
  assert.doesNotMatch(json, /hunter2222/);
});

test("Caddy's imports take arguments and blocks, and bring their snippets", async () => {
  for (const placeholder of ["{args.1}", "{args[1]}", "{args[1:]}"]) {
    const { targets, timeouts } = await check({
      Caddyfile:
        "import /etc/caddy/parts/*.conf\n:8080 {\nimport node leader-proxy 5s {\nstream_timeout 24h\n}\n}",
      "parts/lnd.conf": `(node) {\nreverse_proxy https://{args[0]}:8080 {\nimport tls ${placeholder}\n{block}\n}\n}`,
      "parts/tls": "transport http {\ntls_insecure_skip_verify\nread_timeout {args[0]}\n}",
    });
    assert.deepEqual([targets, timeouts], [["Caddyfile"], ["parts/tls:3"]]);
  }
  const Caddyfile =
    "(a) {\nreverse_proxy lnd:8080 {\n{blocks.b}\n}\n}\n:80 {\nimport a {\nb {\nstream_timeout 5s\n}\n}\n}";
  assert.deepEqual((await check({ Caddyfile })).timeouts, ["Caddyfile:9"]);
});

const compose = (fields: string) => soundCompose.replace("services:\n", `$&  nginx: {${fields}}\n`);

test("a Compose service's includes are found through its mounts or in its build context", async () => {
  const mounts = "./nginx.conf:/etc/nginx/nginx.conf, ./web:/srv, ./lnd-idle.conf:/etc/nginx/b.inc";
  const mounted = await check({
    "compose.yaml": compose(`image: nginx, volumes: [${mounts}]`),
    "nginx.conf": main("/srv/*/a.conf"),
    "web/sites/a.conf": site("b.inc", "lnd-1"),
    "lnd-idle.conf": short,
    "b.inc": sound,
  });
  assert.deepEqual([mounted.targets, mounted.timeouts], [["compose.yaml"], ["lnd-idle.conf:2"]]);
  const built = await check({
    "compose.yaml": compose("build: ./web"),
    "web/nginx.conf": main("/etc/nginx/conf.d/*"),
    "web/conf.d/a.conf": site("b.inc", "lnd-1"),
    "web/b.inc": short,
  });
  assert.deepEqual([built.targets, built.timeouts], [["compose.yaml"], ["web/b.inc:2"]]);
});

test("a pod's includes are found in its ConfigMaps, and not in its Secrets", async () => {
  const pod = (volume: string) => `apiVersion: v1
kind: Pod
metadata: {name: nginx}
spec:
  containers:
    - {name: nginx, image: nginx, volumeMounts: [{name: a, mountPath: /etc/nginx}, {name: b, mountPath: /b}]}
  volumes: [{name: a, configMap: {name: a}}, {name: b, ${volume}}]
`;
  const files = {
    "lnd.yaml": soundManifest,
    "a.yaml": configObject("ConfigMap", "a", {
      "nginx.conf": main("a.conf"),
      "a.conf": site("/b/*", "lnd"),
    }),
  };
  const { timeouts, json } = await check({
    ...files,
    "pod.yaml": pod("configMap: {name: b}"),
    "b.yaml":
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\ndata:\n  idle: |\n    gzip off;\n    grpc_read_timeout 5s;\n",
  });
  assert.deepEqual(timeouts, ["b.yaml:7"]);
  assert.doesNotMatch(json, /was not (evaluated|read)/);
  const secret = await check({
    ...files,
    "pod.yaml": pod("secret: {secretName: b}"),
    "b.yaml": configObject("Secret", "b", { idle: short }, "stringData"),
  });
  assert.deepEqual([secret.outcome, secret.timeouts], ["could-not-run", []]);
});
