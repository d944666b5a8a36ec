import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { type ApiUsage, UsageCounter } from "./api-usage.ts";

/**
 * The environment variable with the folder in which `leaderlab upgrade` collects usage reports from
 * nodes in other processes.
 */
export const usageVariable = "LEADERLAB_LND_USAGE";

const fileName = "usage.json";
/** A report that lists all of lnd's API is far smaller than this. */
const maxReportBytes = 4 * 1024 * 1024;

/**
 * Returns a counter that writes a report for `leaderlab upgrade`, or an empty list if this process
 * was not started by that command. The report is rewritten on every change, because test runners
 * often kill their worker processes.
 */
export function reportingCounters({
  version,
  isReal,
}: {
  readonly version: string;
  readonly isReal?: boolean;
}): readonly UsageCounter[] {
  const parent = process.env[usageVariable];
  if (parent === undefined || !existsSync(parent)) return [];
  const path = join(mkdtempSync(join(parent, "node-")), fileName);
  const write = () => {
    try {
      writeFileSync(`${path}.new`, JSON.stringify({ ...counter.usage, version }));
      renameSync(`${path}.new`, path);
    } catch {
      // The disk is full, or the node has outlived the command. Remove the stale report, so that it
      // is not mistaken for a complete one.
      discard(path);
    }
  };
  const counter = new UsageCounter({ isReal, onChange: write });
  write();
  return [counter];
}

function discard(path: string): void {
  try {
    rmSync(path, { force: true });
  } catch {
    // Counting must never fail the call that is being counted.
  }
}

/** Reads the report of every node in a folder. Throws if a report is missing or corrupt. */
export function readUsage(parent: string): readonly ApiUsage[] {
  return readdirSync(parent)
    .filter((name) => name.startsWith("node-"))
    .map((name) => readReport(join(parent, name, fileName)));
}

function readReport(path: string): ApiUsage {
  const stats = statSync(path);
  const isReadable = stats.isFile() && stats.size <= maxReportBytes;
  const usage = isReadable ? JSON.parse(readFileSync(path, "utf8")) : undefined;
  if (Number.isInteger(usage?.calls) && Array.isArray(usage.uses)) return usage;
  throw new Error(`${path} is not a usage report`);
}
