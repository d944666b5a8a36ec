import assert from "node:assert/strict";
import { test } from "node:test";
import { readSettings } from "@leaderlab/check-lint";
import { proxyEngines } from "@leaderlab/check-proxies";
import {
  checkProxy,
  findObstacle,
  placeholderTargets,
  rewriteForLab,
} from "@leaderlab/check-proxy-runner";
import { checkFolder } from "../../testing/check-folder.ts";

const haproxy = (rest: string) => `listen lnd\n  bind :10009\n  server a lnd:10009 ${rest}\n`;
const caddy = (line: string, host = "lnd") =>
  `${host}.example.com {\n  reverse_proxy https://${host}:8080 {\n    ${line}\n  }\n}\n`;
const find = (engine: "haproxy" | "caddy", text: string) =>
  findObstacle(proxyEngines[engine], { file: "f", text });

test("a setting that the copy would keep, with a real address or file, is named", async () => {
  for (const [engine, text, setting] of [
    ["haproxy", haproxy("agent-check agent-port 1"), "agent-check"],
    ["haproxy", haproxy("socks4 127.0.0.1:1"), "socks4"],
    ["haproxy", haproxy("\nlisten web\n  bind :80\n  dispatch 127.0.0.1:1"), "dispatch"],
    ["caddy", caddy("health_upstream 127.0.0.1:1"), "health_upstream"],
    ["caddy", caddy("header_up Token {file./run/token}"), "{file.*}"],
  ] as const)
    assert.equal((await find(engine, text))?.split("`")[1], setting);
});

test("a comment or a site that the copy leaves out does not prevent a run", async () => {
  assert.equal(await find("haproxy", haproxy("# agent-check")), undefined);
  const sites = caddy("") + caddy("health_upstream 127.0.0.1:1", "shop");
  assert.equal(await find("caddy", sites), undefined);
});

test("check only reads such a file, and checkProxy refuses it", async () => {
  const text = haproxy("socks4 127.0.0.1:1\n  timeout tunnel 24h");
  const { reports } = await checkFolder({ "haproxy.cfg": text }, { isLintOnly: false });
  assert.match(reports[0]?.problems[0] ?? "", /haproxy.cfg was not run: `socks4` would/);
  const { clock, random } = readSettings("checkProxy", {});
  const proxy = { kind: "config", engine: "haproxy", source: { file: "f", text } } as const;
  await assert.rejects(checkProxy({ clock, random, proxy, subject: "f" }), /`socks4` would use/);
});

test("the health checks of HAProxy's other backends go to the closed port too", async () => {
  const text = haproxy("\nbackend web\n  server w w:80 check port 81");
  const copy = await rewriteForLab(proxyEngines.haproxy, { file: "f", text }, placeholderTargets);
  assert.match(copy.text, /server w 127.0.0.1:1 check port 81 port 1$/m);
});
