import { readResidentBytes } from "../harness/resident-memory.ts";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { measuredWith } from "./measured-with.ts";
import { addPayments } from "./stored-lab-speed.ts";

/** Measures the memory of a stored lab, and returns a section of docs/performance.md. Needs Linux. */
export async function measureLabMemory(isQuick: boolean): Promise<string> {
  using folder = temporaryFolder();
  await using lab = await RunningLab.start(folder.path);
  const readMegabytes = () =>
    Math.round(readResidentBytes(lab.process.pid) / 1e6).toLocaleString("en");
  const count = isQuick ? 200 : 20_000;
  const before = readMegabytes();
  await addPayments(lab, "alice", count);
  return `## A lab's memory

A new lab uses **${before} MB**. It keeps every payment, and uses ${readMegabytes()} MB after ${count.toLocaleString("en")} of them.

That is the resident memory of \`up --dir\` in one run of \`npm run bench -- --memory\`, with ${measuredWith}.
`;
}
