import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { listSimulatedMethods } from "@leaderlab/lnd-lightning";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { runScripted } from "../testing/scripted-node.ts";
import { commands } from "./index.ts";
import { unsupportedCommands } from "./unsupported.ts";

/** Every command that the help of the real lncli 0.21.2 lists, and the flags of those that we simulate. */
const realCommands = readFileSync(new URL("../recorded-commands.txt", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(" --"));

test("every command of the real lncli is simulated, or refused by name", async () => {
  for (const [name] of realCommands) {
    const { stdout, stderr } = await runScripted(`${name} --help`);
    assert.ok(stdout.includes(`lncli ${name} - `) || stderr.includes("does not simulate"), name);
  }
});

test("a simulated command has every flag of the real one", () => {
  const missing = realCommands.flatMap(([name, ...real]) => {
    const own = commands.find((command) => command.name === name)?.flags ?? [];
    const isMissing = (flag: string) => !own.some(({ names }) => names.includes(flag));
    return real.filter(isMissing).map((flag) => `${name} --${flag}`);
  });
  assert.deepEqual(missing, []);
});

test("no command is refused whose method the simulated lnd serves", () => {
  const paths = listSimulatedMethods(latestRelease).map(({ path }) => path);
  const isServed = (method: string | null) => paths.some((path) => path.endsWith(`.${method}`));
  assert.ok(isServed("Router/SendToRouteV2"));
  assert.deepEqual([...unsupportedCommands.values()].filter(isServed), []);
});

test("a group of subcommands lists them", async () => {
  const { code, stdout } = await runScripted("wallet psbt");
  assert.equal(code, 0);
  assert.match(stdout, /COMMANDS:\n {3}fund +Adds/);
});
