import { probeContract } from "leaderlab/contract";
import { describe, test } from "vitest";

const probe = {
  command: "curl -sk --max-time 1 https://localhost:8080/v1/state | jq -r .state | grep -qx SERVER_ACTIVE",
};
const contract = probeContract({ contract: "serving", timeoutMs: 3000 });

describe(contract.name, () => {
  for (const { name, run } of contract.cases) test(name, (t) => run(probe, t), 60_000);
});
