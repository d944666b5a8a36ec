import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { type ApiUsage, UsageCounter } from "./api-usage.ts";

/** The environment variable by which `leaderlab upgrade` names the folder that nodes of other processes report to. */
export const usageVariable = "LEADERLAB_LND_USAGE";

const fileName = "usage.json";

/**
 * Under `leaderlab upgrade`, a counter that reports to it; otherwise none. Its file is written at each call, because
 * test runners kill their processes.
 */
export function reportingCounters(): readonly UsageCounter[] {
  const parent = process.env[usageVariable];
  if (parent === undefined || !existsSync(parent)) return [];
  const path = join(mkdtempSync(join(parent, "node-")), fileName);
  const counter: UsageCounter = new UsageCounter(() => {
    try {
      writeFileSync(`${path}.new`, JSON.stringify(counter.usage));
      renameSync(`${path}.new`, path);
    } catch (error) {
      // A node may outlive the command that asked for the report.
      if (existsSync(parent)) throw error;
    }
  });
  return [counter];
}

/** What each node has reported to a folder. */
export function readUsage(parent: string): readonly ApiUsage[] {
  return readdirSync(parent)
    .map((name) => join(parent, name, fileName))
    .filter((path) => existsSync(path))
    .map((path) => JSON.parse(readFileSync(path, "utf8")));
}
