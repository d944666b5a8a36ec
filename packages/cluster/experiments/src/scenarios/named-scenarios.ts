import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { readScenario } from "./read-scenario.ts";
import type { ParsedScenario } from "./scenario.ts";

/** The built-in scenarios. Each reproduces a failure observed with real lnd or etcd. */
const folder = fileURLToPath(new URL("../../scenarios/", import.meta.url));

/** Returns the names of the built-in scenarios, in alphabetical order. */
export function scenarioNames(): readonly string[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => file.replace(/\.yaml$/, ""))
    .sort();
}

/** Returns the built-in scenario with this name, or undefined if there is none. */
export function namedScenario(name: string): ParsedScenario | undefined {
  if (!scenarioNames().includes(name)) return undefined;
  const file = `${name}.yaml`;
  return readScenario(readFileSync(`${folder}${file}`, "utf8"), file);
}
