import assert from "node:assert/strict";
import { test } from "node:test";
import { generatorNames, generators } from "@leaderlab/check/generate";
import { readCommandLine } from "../command-line/command-line.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { generateCommandLine } from "./generate-options.ts";

test("nodes, addresses and ports are parsed", () => {
  const argv =
    "haproxy --node a=10.0.0.1 --node b=lnd-b:10010:8081 --listen 127.0.0.1:9 --proxy p.local:1:2";
  const request = readCommandLine(generateCommandLine, argv.split(" "));
  assert.ok(request !== "help");
  const { nodes, listen, leaderProxy } = request.options;
  assert.deepEqual(nodes, [
    { name: "a", host: "10.0.0.1", grpcPort: 10_009, restPort: 8080 },
    { name: "b", host: "lnd-b", grpcPort: 10_010, restPort: 8081 },
  ]);
  assert.deepEqual(listen, { host: "127.0.0.1", grpcPort: 9, restPort: 8080 });
  assert.deepEqual(leaderProxy, { host: "p.local", grpcPort: 1, restPort: 2, adminPort: 9110 });
  const ports = readCommandLine(generateCommandLine, ["nginx", "--listen", "10009:8080"]);
  assert.ok(ports !== "help" && ports.options.listen.host === "");
});

test("each flag either changes a target's configuration or gets a warning", () => {
  const generate = (...argv: string[]) => {
    const request = readCommandLine(generateCommandLine, argv);
    assert.ok(request !== "help");
    const text = generators[request.target](request.options);
    // A comment that only admits to ignoring a flag does not count as using it.
    return { text: text.replace(/^# Envoy matches.*\n/m, ""), warnings: request.warnings ?? [] };
  };
  const samples: { readonly [flag: string]: readonly string[] } = {
    node: ["--node=a=one", "--node=b=two", "--node=c=three"],
    listen: ["--listen=1:2"],
    "proxy-address": ["--proxy=other:1:2"],
    "proxy-admin": ["--proxy-admin=1"],
    contract: ["--contract=leader"],
  };
  assert.deepEqual([...Object.keys(samples), "json"], Object.keys(generateCommandLine.flags));
  for (const target of generatorNames) {
    const plain = generate(target);
    assert.deepEqual(plain.warnings, []);
    for (const [name, argv] of Object.entries(samples)) {
      const { text, warnings } = generate(target, ...argv);
      const isWarned = warnings.some((warning) => warning.includes(`--${name} `));
      assert.equal(isWarned, text === plain.text, `${target} --${name}`);
    }
  }
});

test("an invalid request is refused with the valid values", () => {
  const wrong = [
    ["", /expected one of haproxy, nginx/],
    ["squid", /expected one of haproxy, nginx/],
    ["haproxy --node a=x", /at least two/],
    ["haproxy --node a=x --node a=y", /the same name/],
    ["haproxy --node a=", /\[NAME=\]HOST/],
    ["haproxy --node a;b=x", /letters, digits/],
    ["haproxy --listen 10.0.0.1", /\[HOST:\]GRPC/],
    ["haproxy --proxy-admin 0", /is not a valid port/],
    ["haproxy --contract maybe", /serving or leader/],
    ["haproxy --frob", /frob/],
  ] as const;
  for (const [argv, message] of wrong) {
    const parse = () =>
      readCommandLine(
        generateCommandLine,
        argv.split(" ").filter((word) => word !== ""),
      );
    assert.throws(
      parse,
      (error) => error instanceof UsageError && message.test(error.message),
      argv,
    );
  }
});
