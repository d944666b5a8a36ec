import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { formatTable } from "@leaderlab/text";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { runProgram } from "./command-cpu.ts";
import { type GrowthInput, growthInputs } from "./growth-inputs.ts";
import { median } from "./lab-speed.ts";

/** Times `check` on each format at a usual size and at ten times that, and returns a table. */
export function measureGrowth(isQuick: boolean): string {
  const measure = ({ build, flags = ["--lint-only"] }: GrowthInput, count: number) => {
    using folder = temporaryFolder();
    for (const [path, text] of Object.entries(build(count))) {
      mkdirSync(dirname(join(folder.path, path)), { recursive: true });
      writeFileSync(join(folder.path, path), text);
    }
    // The inputs have findings, and not all of them describe a whole deployment.
    const run = () => runProgram(leaderlabBin, ["check", ...flags, folder.path], [0, 1, 2]);
    return median(Array.from({ length: isQuick ? 1 : 3 }, () => run().cpuMs));
  };
  const rows = growthInputs.map((input) => {
    const [usual, tenfold] = [measure(input, input.usual), measure(input, 10 * input.usual)];
    return [
      input.name,
      String(input.usual),
      `${usual.toFixed(0)} ms`,
      (tenfold / usual).toFixed(1),
    ];
  });
  const header = ["input", "usual count", "CPU time", "10 times as many"];
  return formatTable(header, rows).join("\n");
}
