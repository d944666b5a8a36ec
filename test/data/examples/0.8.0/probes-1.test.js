import { describe, test } from "node:test";
import { probeContract } from "leaderlab/contract";
import { lncli } from "leaderlab/lncli";

const probe = { command: "timeout 4 lncli state | jq -r .state | grep -qx SERVER_ACTIVE" };
const contract = probeContract({ contract: "serving", timeoutMs: 5000, lncli });

describe(contract.name, () => {
  for (const { name, run } of contract.cases) test(name, (t) => run(probe, t));
});
