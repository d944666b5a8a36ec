import assert from "node:assert/strict";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { type RequirementId, rateScenario } from "@leaderlab/check-model";
import { generateDefaults } from "@leaderlab/check-proxies";
import { analyzeFile } from "../analysis/analyze-file.ts";
import { toFinding } from "../rules/to-finding.ts";
import { sampleFile } from "../testing/advice/advice-case.ts";
import { explainProxyScenarios } from "./explain-proxy-scenarios.ts";

const analyze = (file: string, text = sampleFile(file).text) =>
  analyzeFile({ file, text }, { contract: "serving" });
const sound = await analyze("haproxy.cfg", generators.haproxy(generateDefaults));

interface Run {
  readonly missed?: readonly RequirementId[];
  readonly tolerated?: readonly RequirementId[];
  readonly hasRecovered?: boolean;
}

/** Returns a scenario's final mark, followed by the findings. */
function explain({ missed = [], tolerated, hasRecovered }: Run, file?: typeof sound) {
  const unmet = (id: RequirementId) => ({ id, name: "", holds: false, detail: "" });
  const recovery =
    hasRecovered === undefined ? [] : [{ ...unmet("recovers"), holds: hasRecovered }];
  const verdict = {
    ...{ scenario: "kill", subject: "a", holds: missed.length === 0, measures: [], lanes: [] },
    demands: [...recovery, ...missed.map(unmet)],
    ...(tolerated && { tolerated: tolerated.map(unmet) }),
  };
  const known = file?.violations ?? [];
  const { matches, scenarios } = explainProxyScenarios(known, [verdict, verdict], file?.facts);
  const findings = matches.map(toFinding).map(({ severity, rule }) => `${severity} ${rule}`);
  return [...scenarios.slice(1).map(rateScenario), ...findings];
}

test("a proxy that misses a limit, but recovers within the user's TTL, gets a note and no check mark", () => {
  for (const id of ["no-standby-traffic", "reaches-new-leader", "fails-fast"] as const)
    assert.deepEqual(explain({ missed: [id], hasRecovered: true }, sound), [
      "warned",
      "note PROXY002",
    ]);
  const split = explain({ missed: ["single-leader"], hasRecovered: true }, sound);
  assert.deepEqual(split, ["warned", "note TIME004"]);
});

test("any other missed requirement is an error, with or without a file", () => {
  for (const file of [sound, undefined])
    for (const [id, rule] of [
      ["no-standby-traffic", "PROXY001"],
      ["closes-streams", "PROXY003"],
      ["idle-streams", "PROXY004"],
      ["streams-start", "PROXY004"],
      ["writes-once", "PROXY008"],
      ["passes-macaroon", "PROXY009"],
    ] as const)
      assert.deepEqual(explain({ missed: [id] }, file), ["broken", `error ${rule}`]);
});

test("each kind of traffic that does not get through is a warning of its own", () => {
  for (const file of [sound, undefined])
    assert.deepEqual(explain({ tolerated: ["web-sockets", "large-responses"] }, file), [
      "warned",
      "warning PROXY010",
      "warning PROXY010",
    ]);
  assert.deepEqual(explain({}, sound), ["kept"]);
});

test("streams that hang turn the note about a proxy that cannot close them into an error", async () => {
  const text = `:8080 {
    reverse_proxy https://lnd-1:8080 https://lnd-2:8080 {
      health_uri /v1/state
      health_body SERVER_ACTIVE
      health_interval 2s
      transport http {
        tls_insecure_skip_verify
      }
    }
  }`;
  const caddy = await analyze("Caddyfile", text);
  assert.deepEqual(explain({}, caddy), ["kept", "note PROXY003"]);
  const hung = { missed: ["fails-fast", "closes-streams"], hasRecovered: true } as const;
  assert.deepEqual(explain(hung, caddy), ["broken", "error PROXY003"]);
});

test("streams that stay open are a delay only if the file's health checks are that slow", async () => {
  const hung = { missed: ["fails-fast", "closes-streams"], hasRecovered: true } as const;
  assert.deepEqual(explain(hung, sound), ["broken", "error PROXY003"]);
  const text = generators.haproxy(generateDefaults).replace("fall 2", "fall 9");
  assert.deepEqual(explain(hung, await analyze("haproxy.cfg", text)), ["warned", "note PROXY002"]);
});

test("a timeout that only cuts two-way streams is not blamed for SubscribeState", async () => {
  const text = generators.nginx(generateDefaults).replace("client_body_timeout 24h;", "");
  const nginx = await analyze("nginx.conf", text);
  const twoWay = explain({ tolerated: ["other-idle-streams"] }, nginx);
  assert.deepEqual(twoWay, ["warned", "warning PROXY004"]);
  const state = explain({ missed: ["idle-streams"] }, nginx);
  assert.deepEqual(state, ["broken", "warning PROXY004", "error PROXY004"]);
});
