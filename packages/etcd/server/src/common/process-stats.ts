import { readdirSync, readFileSync } from "node:fs";

/** Resource usage of this process. Values that the platform does not provide are undefined. */
export interface ProcessStats {
  readonly cpuSeconds: number;
  readonly startedSeconds: number;
  readonly residentBytes: number;
  readonly virtualBytes: number | undefined;
  /** Infinity if there is no limit. */
  readonly maxVirtualBytes: number | undefined;
  readonly openFds: number | undefined;
  readonly maxFds: number | undefined;
  /** Counted for the whole network namespace, as in Go's collector. */
  readonly receivedBytes: number | undefined;
  readonly transmittedBytes: number | undefined;
}

/** Reads the current usage. Without Linux's /proc, only the values that Node provides are set. */
export function readProcessStats(): ProcessStats {
  const { user, system } = process.cpuUsage();
  const limits = readOrEmpty("/proc/self/limits");
  const network = readNetwork();
  return {
    cpuSeconds: (user + system) / 1e6,
    startedSeconds: performance.timeOrigin / 1000,
    residentBytes: process.memoryUsage.rss(),
    virtualBytes: kilobytesToBytes(
      /^VmSize:\s+(\d+) kB$/m.exec(readOrEmpty("/proc/self/status"))?.[1],
    ),
    maxVirtualBytes: parseSoftLimit(limits, "Max address space"),
    openFds: countEntries("/proc/self/fd"),
    maxFds: parseSoftLimit(limits, "Max open files"),
    receivedBytes: network.get("InOctets"),
    transmittedBytes: network.get("OutOctets"),
  };
}

/** Returns the limit on open file descriptors, or 0 if it is unknown. */
export function fileDescriptorLimit(): number {
  return parseSoftLimit(readOrEmpty("/proc/self/limits"), "Max open files") ?? 0;
}

function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return "";
  }
}

function countEntries(folder: string): number | undefined {
  try {
    return readdirSync(folder).length;
  } catch {
    return undefined;
  }
}

/** Parses the soft limit from a line of /proc/self/limits. */
function parseSoftLimit(limits: string, name: string): number | undefined {
  const [, text] = new RegExp(`^${name}\\s+(\\S+)`, "m").exec(limits) ?? [];
  if (text === undefined) return undefined;
  return text === "unlimited" ? Number.POSITIVE_INFINITY : Number(text);
}

function kilobytesToBytes(digits: string | undefined): number | undefined {
  return digits === undefined ? undefined : Number(digits) * 1024;
}

/** Parses the IpExt counters, which are one line of names followed by one line of values. */
function readNetwork(): ReadonlyMap<string, number> {
  const [names, numbers] = readOrEmpty("/proc/self/net/netstat")
    .split("\n")
    .filter((line) => line.startsWith("IpExt:"))
    .map((line) => line.split(" "));
  return new Map(names?.map((name, index) => [name, Number(numbers?.[index])]));
}
