// Runs one simulation with random faults and prints one line of JSON.
// Usage: node simulate-chaos.mjs NODES HOURS
import { drawSchedule, simulate } from "@leaderlab/experiments";

const [nodes, hours] = process.argv.slice(2).map(Number);
const options = { seed: 1, nodes, ttlSeconds: 10, durationMs: hours * 3_600_000 };
const schedule = drawSchedule({ ...options, profile: "chaos" });

const startedMs = performance.now();
const { events, violations } = await simulate(options, schedule);
const runSeconds = (performance.now() - startedMs) / 1000;
const { user, system } = process.cpuUsage();
const peakMib = process.resourceUsage().maxRSS / 1024;
const counts = { faults: schedule.length, events, violations: violations.length };
console.log(JSON.stringify({ ...counts, runSeconds, cpuSeconds: (user + system) / 1e6, peakMib }));
