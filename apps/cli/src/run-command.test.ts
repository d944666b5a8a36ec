import assert from "node:assert/strict";
import { test } from "node:test";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { type Command, readCommandLine } from "./command-line/command-line.ts";
import { commands } from "./command-table.ts";
import { version } from "./process/version.ts";
import { reportError } from "./report-error.ts";
import { parseInvocation } from "./run-command.ts";
import { runAt, startAt } from "./testing/fake-terminal.ts";

test("a mistyped command or flag is refused with the one that was probably meant", async () => {
  const refused = {
    chekc:
      'leaderlab: unknown command "chekc"; did you mean check? `npx --no leaderlab help --all` lists all commands\n',
    "--verison":
      'leaderlab: unknown flag "--verison"; did you mean version? `npx --no leaderlab help --all` lists all commands\n',
    "check -lint-only x":
      "leaderlab check: unknown flag -lint-only; did you mean --lint-only? `npx --no leaderlab check --help` lists all flags\n",
    "up --nodes=two":
      'leaderlab up: --nodes takes a whole number from 0 to 50, not "two"\n\nUsage: leaderlab up [flags]\n`npx --no leaderlab up --help` explains the flags.\n',
    "sim --sead=1":
      "leaderlab sim: unknown flag --sead; did you mean --seed? `npx --no leaderlab sim --help` lists all flags\n",
  };
  for (const [line, stderr] of Object.entries(refused)) {
    const outcome = await runAt(line.split(" "));
    assert.deepEqual([outcome.stderr, outcome.ending], [stderr, { code: 2 }]);
  }
});

test("up refuses a bad value with what the flag takes", async () => {
  for (const [flags, message] of [
    ["--ttl soon", /--ttl takes a duration .* such as 30s/],
    ["--port 70000", /--port takes a whole number from 0 to 65535/],
    ["--etcd ftp://x", /--etcd takes a URL such as http:\/\/127\.0\.0\.1:2379, not "ftp:\/\/x"/],
    ["--mine-every 5ms", /--mine-every takes 10ms or longer, such as 10s/],
    ["--nosuch", /Unknown option '--nosuch'/],
    ["--etcd", /--etcd needs a value, as in --etcd URL/],
  ] as const) {
    const { stderr, ending } = await runAt(["up", ...flags.split(" ")]);
    assert.deepEqual(ending, { code: 2 }, flags);
    assert.match(stderr, message);
  }
});

test("drill does not quote a bad --url, whose password may have no recognizable form", async () => {
  const { seen, ending } = await runAt(["drill", "--url=lnd:hunter2@127.0.0.1:1"]);
  assert.deepEqual([ending, seen.includes("hunter2")], [{ code: 2 }, false], seen);
  assert.match(seen, /--url takes/);
});

test("a mistyped flag of etcd or lnd is refused in their words, and then the right one is named", async () => {
  const { stderr, ending } = await runAt(["etcd", "--data-dirr", "x"]);
  assert.deepEqual(ending, { code: 2 });
  assert.match(
    stderr,
    /^flag provided but not defined: -data-dirr\nUsage:\n.*\nDid you mean --data-dir\?\n$/s,
  );
  assert.equal(
    (await runAt(["lnd", "--alais", "x"])).stderr,
    "unknown flag `alais'\nfailed to load config: unknown flag `alais'\nleaderlab: did you mean --alias?\n",
  );
});

test("without a command, the last line says what is missing", async () => {
  assert.match(
    (await runAt([])).stderr,
    /^leaderlab runs .*\n\nleaderlab: a command is required\n$/s,
  );
  const unknown = /^leaderlab runs .*\n\nleaderlab: unknown command "nosuch"\n$/s;
  assert.match((await runAt(["nosuch"])).stderr, unknown);
});

test("help is shown for each command, within 80 columns", async () => {
  for (const name of Object.keys(commands).filter((name) => !/^(etcd|lnd|lncli)$/.test(name))) {
    const { stdout, ending } = await runAt(["help", name]);
    assert.deepEqual(ending, { code: 0 });
    assert.equal(stdout, (await runAt([name, "--help"])).stdout);
    const wide = stdout
      .split("\n")
      .filter((line) => line.length > (name === "bitcoin-cli" ? 100 : 80));
    assert.deepEqual([stdout.startsWith(`Usage: leaderlab ${name}`), wide], [true, []]);
  }
});

test("every example in a command's help is a command line that it takes", async () => {
  for (const [name, { load }] of Object.entries(commands)) {
    const { line }: Command = await load();
    if (line === undefined) continue;
    assert.ok(line.examples.length > 0, name);
    for (const example of line.examples) {
      const [own = ""] = example.split(/ [|>] /);
      const words = [...own.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
      assert.notEqual(readCommandLine(line, words), "help", `${name} ${example}`);
    }
  }
});

test("each spelling of --version and --help exits with 0; a missing command with 2", async () => {
  for (const flag of ["version", "--version", "-V", "-v"]) {
    const { stdout, ending } = await runAt([flag]);
    assert.deepEqual([stdout, ending], [`leaderlab ${version}\n`, { code: 0 }]);
    assert.deepEqual(JSON.parse((await runAt([flag, "--json"])).stdout), { version });
  }
  for (const flag of ["--help", "-h", "help"]) {
    const { stdout, ending } = await runAt([flag]);
    assert.match(stdout, /^leaderlab runs .*\n\nUsage: leaderlab <command> \[flags\]\n/);
    assert.deepEqual(ending, { code: 0 });
  }
  assert.deepEqual((await runAt([])).ending, { code: 2 });
});

test("a command that could not run exits with 2 where 1 is a result, and otherwise with 1", () => {
  const codes = ["check", "sim", "up", "lnd"].map((name) => parseInvocation([name]).failureCode);
  assert.deepEqual(codes, [2, 2, 1, 1]);
});

test("a bug is called unexpected, a file's error is not, and LEADERLAB_STACK shows the stack", () => {
  const bug = new Error("a\nb");
  const described = (error: unknown, env = {}) => {
    const terminal = createFakeTerminal({ env });
    reportError(error, parseInvocation(["up"]), terminal);
    return terminal.stderr;
  };
  assert.equal(
    described(bug),
    "leaderlab up: unexpected: a\\nb (LEADERLAB_STACK=1 prints a stack trace)\n",
  );
  assert.equal(described(bug, { LEADERLAB_STACK: "1" }), `leaderlab up: ${bug.stack}\n`);
  assert.equal(
    described(Object.assign(new Error("full"), { syscall: "write" })),
    "leaderlab up: full\n",
  );
});

test("a patch keeps its control characters for a program, but not for a terminal", async () => {
  const typed = [
    "# \u0007",
    "curl -sk https://localhost:8080/v1/state | jq .State | grep SERVER_ACTIVE",
  ];
  for (const isStdoutTty of [false, true]) {
    const { input } = createFakeTerminal({ typed });
    const { terminal, ended } = startAt(["fix", "--kind=script", "-"], { input, isStdoutTty });
    await ended;
    assert.ok(terminal.stdout.includes(isStdoutTty ? "# \\x07" : "# \u0007"), terminal.seen);
  }
});

test("generate prints a configuration for the given nodes", async () => {
  const { stdout, ending } = await runAt(["generate", "haproxy", "--node=a=one", "--node=b=two"]);
  assert.match(stdout, /server a one:10009.*server b two:10009/s);
  assert.deepEqual(ending, { code: 0 });
});

test("generate warns on stderr about a flag that its target ignores, and still succeeds", async () => {
  const { stdout, stderr, ending } = await runAt(["generate", "kubernetes", "--listen=1:2"]);
  assert.match(stderr, /^leaderlab generate: warning: --listen is ignored for kubernetes/);
  assert.equal(stdout, (await runAt(["generate", "kubernetes"])).stdout);
  assert.deepEqual(ending, { code: 0 });
});

test("the script for fish has each flag with its values and the first sentence of its help", async () => {
  const lines = (await runAt(["completion", "fish"])).stdout.split("\n");
  const of = (command: string) =>
    `complete -c leaderlab -n '__fish_seen_subcommand_from ${command}'`;
  for (const line of [
    "complete -c leaderlab -n __fish_use_subcommand -f -a down -d 'Stops the whole lab.'",
    `${of("up")} -l db -x -a 'etcd postgres' -d 'etcd or postgres: where the nodes store their state.'`,
    `${of("upgrade")} -l quiet -s q -d 'Hide the program\\'s output, which otherwise goes to stderr.'`,
    `${of("sim")} -l seed -r -d 'The seed.'`,
  ]) {
    assert.ok(lines.includes(line), line);
  }
});
