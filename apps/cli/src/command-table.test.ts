import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { Server } from "node:net";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import type { CommandLine } from "./command-line/command-line.ts";
import type { Flags } from "./command-line/flag.ts";
import { groupFlags } from "./command-line/format-help.ts";
import { type CommandEntry, commands } from "./command-table.ts";
import { interceptRequests } from "./testing/fake-lab.ts";
import { runAt } from "./testing/fake-terminal.ts";
import { tempFolder } from "./testing/fixtures.ts";

interface LoadedCommand extends CommandEntry {
  readonly name: string;
  readonly line: CommandLine<Flags, unknown>;
}

const loaded = await Promise.all(
  Object.entries<CommandEntry>(commands).map(async ([name, entry]) => {
    return { name, ...entry, line: (await entry.load()).line };
  }),
);
/** Every command that has leaderlab's own flags. */
const own = loaded.filter(({ topic }) => topic !== "dropIn") as readonly LoadedCommand[];
const allFlags = own.flatMap(({ name: command, line }) =>
  Object.entries(line.flags).map(([name, flag]) => ({ command, name, flag })),
);
const label = ({ command, name }: (typeof allFlags)[number]) => `${command} --${name}`;

/** Flags whose name has two meanings for a reason. Don't add one: choose another name. */
const twoMeanings = new Set([
  // A listen address has the parts that the command listens on.
  "listen",
  // Prepositions take their meaning from the command.
  "from",
  "to",
  // A fault stops at a time, and a drill stops a node with a command.
  "stop",
  // Both ask for real programs. A lab needs their folder, and a scenario finds them on the PATH.
  "real",
]);

/** Placeholders that stand for the same kind of value. */
const valueKinds: readonly (readonly [kind: string, placeholders: RegExp])[] = [
  ["number", /^(N|P|PORT|COUNT)$/],
  ["path", /^(FILE|FOLDER|PATH)$/],
  ["address", /^(ADDR|ADDRESS|HOST:PORT)$/],
  ["node", /^(NODE|\[NAME=\]HOST.*)$/],
  // The proxy runs in production, so it takes the password from a variable.
  ["login", /^NAME(:PASSWORD)?$/],
  ["server", /^(URL|DSN|COMMAND|URL\|COMMAND)$/],
];

describe("every command", () => {
  test("with many flags lists each once, in groups of at most ten", () => {
    for (const { name, line } of own) {
      const grouped = Object.values(line.groups ?? {}).flat();
      assert.deepEqual(
        grouped,
        [...new Set(grouped)].filter((flag) => flag in line.flags),
      );
      for (const [heading, rows] of groupFlags(line))
        assert.ok(rows.length <= 10, `${name}: ${heading}`);
    }
  });

  test("that shortens its report lists --verbose in its first group", () => {
    for (const { name, line } of own.filter(({ name }) => ["check", "timing"].includes(name)))
      assert.ok(
        groupFlags(line)[0]?.[1].some(([flag]) => flag === "verbose"),
        name,
      );
  });

  test("takes --json, unless it imitates a real program", () => {
    const lacking = own.filter(({ line }) => line?.flags["json"] === undefined);
    assert.deepEqual(lacking, []);
  });

  test("reports bad input as one JSON object, with exit code 2", async () => {
    for (const name of [...own.map((command) => command.name), "nosuch"]) {
      for (const argv of [
        [name, "--zzzz", "--json"],
        ["--json", name, "--zzzz"],
      ]) {
        const { stdout, stderr, ending } = await runAt(argv);
        const { error, ...rest } = JSON.parse(stdout);
        assert.deepEqual([rest, ending], [{ kind: "error", exitCode: 2 }, { code: 2 }], name);
        assert.ok(/zzzz|nosuch/.test(error) && stderr.includes(error), stderr);
      }
    }
  });

  test("that talks to a lab takes --dir before or after its name", async (t) => {
    const dir = join(tempFolder(t), "none");
    const labCommands = own.filter(({ line }) => "api" in line.flags);
    assert.ok(labCommands.length > 20);
    const lines = [...labCommands.map(({ name }) => [name]), ["lncli", "getinfo"]];
    for (const words of [...lines, ["bitcoin-cli", "getblockcount"]]) {
      const [name = "", ...args] = words;
      for (const argv of [
        ["--dir", dir, ...words],
        [`--dir=${dir}`, ...words],
        [name, "--dir", dir, ...args],
        [...words, "--dir", dir],
      ]) {
        const { stderr, ending } = await runAt(argv);
        assert.match(stderr, /there is no lab in/, argv.join(" "));
        // The imitated programs exit with 1 whatever went wrong.
        assert.deepEqual(ending, { code: args.length === 0 ? 2 : 1 }, argv.join(" "));
      }
    }
  });

  test("is offered by completion", async () => {
    const { stdout } = await runAt(["completion", "fish"]);
    for (const { name } of own) assert.match(stdout, new RegExp(`(from|-a) ${name}('| |$)`, "m"));
  });
});

describe("every flag", () => {
  test("that takes a time is a DURATION with a unit, and has no unit in its name", () => {
    const timeName = /(^|[.-])(ttl|for|timeout|interval|period|latency|delay|every|expiry)$/;
    const unitName = /(^|-)(ms|seconds|secs|minutes|hours|days)$/;
    for (const row of allFlags) {
      const { name, flag } = row;
      const { placeholder = "", help } = flag;
      assert.doesNotMatch(name, unitName, label(row));
      const takesTime =
        timeName.test(name) ||
        /^(D|S|MS|H|SECONDS|TIME|DURATION)$/.test(placeholder) ||
        /\bin (milli)?seconds\b/.test(help);
      if (!takesTime) continue;
      assert.equal(placeholder, "DURATION", label(row));
      const texts = name === "etcd-latency" ? ["0.25s", "250ms"] : ["90s", "1m30s"];
      const [short, long] = texts.map((text) => flag.read([text], name));
      // timing hands lnd's own flags to lnd's parser as text.
      if (short !== texts[0]) assert.deepEqual(short, long, label(row));
      assert.throws(() => flag.read(["soon"], name), { name: "UsageError" }, label(row));
      assert.doesNotMatch(help, /Default: \d+\./, label(row));
    }
  });

  test("takes the same kind of value in every command", () => {
    const kindOf = (placeholder = "none") =>
      valueKinds.find(([, pattern]) => pattern.test(placeholder))?.[0] ?? placeholder;
    const clashes = allFlags.filter(
      ({ name, flag }) =>
        !twoMeanings.has(name) &&
        allFlags.some(
          (other) =>
            other.name === name && kindOf(other.flag.placeholder) !== kindOf(flag.placeholder),
        ),
    );
    assert.deepEqual(
      clashes.map((row) => `${label(row)} ${row.flag.placeholder}`),
      [],
    );
  });
});

const goodProbe = "lncli state | grep -q SERVER_ACTIVE";
const shortSim = ["--nodes=1", "--for=30s", "--profile=none"];

function writeFile(t: TestContext, text: string): string {
  const path = join(tempFolder(t), "probe.sh");
  writeFileSync(path, text);
  return path;
}

async function record(t: TestContext): Promise<string> {
  const path = join(tempFolder(t), "run.jsonl");
  await runAt(["sim", ...shortSim, "--timeline", path]);
  return path;
}

/** Returns the arguments of a quick run, for each command that gives a verdict. */
const verdictRuns: {
  readonly [command: string]: (t: TestContext) => readonly string[] | Promise<readonly string[]>;
} = {
  check: () => ["--lint-only", "--no-scenarios", "--command", goodProbe],
  fix: (t) => [writeFile(t, "#!/bin/sh\nlncli state\n")],
  async drill(t) {
    const server = new Server((socket) => socket.destroy());
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    t.after(() => server.close());
    const { port } = server.address() as { port: number };
    return [`--grpc=127.0.0.1:${port}`, `--macaroon=${writeFile(t, "0201")}`];
  },
  scenario: () => ["run", "killed-leader"],
  race: () => ["--", "/no/such/program"],
  upgrade: () => ["--from=0.20", "--to=0.21", "--", "true"],
  sim: () => shortSim,
  replay: async (t) => [await record(t)],
  timing: () => ["--simulate=0"],
  doctor(t) {
    // It tries the default ports, which a lab on this machine may be about to use.
    const { listen } = Server.prototype;
    t.mock.method(Server.prototype, "listen", function (this: Server) {
      return Reflect.apply(listen, this, [0, "127.0.0.1"]);
    });
    return [];
  },
  async invariants(t) {
    const report = { invariants: [], windows: [], verdict: "inconclusive", missing: [] };
    t.after(await interceptRequests(t.mock, (_, response) => response.end(JSON.stringify(report))));
    return ["--api=http://lab"];
  },
};

describe("a verdict is a status in the JSON, with its exit code", () => {
  for (const { name } of own.filter(({ hasVerdict }) => hasVerdict)) {
    const needsPosix = name === "race" || name === "upgrade";
    test(name, { skip: needsPosix && process.platform === "win32" }, async (t) => {
      const args = (await verdictRuns[name]?.(t)) ?? assert.fail("add a run to verdictRuns");
      const { stdout, ending } = await runAt([name, "--json", ...args], {
        clock: createRealClock(),
      });
      // A scenario prints its events first, and timing prints one report per node.
      const json = name === "scenario" ? stdout.trimEnd().split("\n").at(-1) : stdout;
      const [{ status, version }] = [JSON.parse(json ?? "")].flat();
      const code = ["pass", "fail", "inconclusive"].indexOf(status);
      assert.deepEqual([version, ending], [1, { code }], stdout);
    });
  }
});

test("commands that print text print it as a field with --json", async () => {
  const read = async (line: string) => {
    const argv = line.split(" ");
    return [(await runAt(argv)).stdout, JSON.parse((await runAt([...argv, "--json"])).stdout)];
  };
  for (const line of ["generate haproxy", "completion fish"]) {
    const [text, json] = await read(line);
    assert.equal(json.text, text);
  }
  const [list, { scenarios }] = await read("scenario list");
  assert.equal(scenarios.length, list.trimEnd().split("\n").length);
  const [explanation, { rules }] = await read("explain PROBE001");
  assert.ok(explanation.startsWith(`${rules[0].id} (${rules[0].severity}): ${rules[0].title}`));
});
