// As an ES module, this file needs NODE_OPTIONS=--experimental-vm-modules. With `require`, it does not.
import { describe, test } from "@jest/globals";
import { probeContract } from "leaderlab/contract";

const probe = {
  command: "curl -sk --max-time 1 https://localhost:8080/v1/state | jq -r .state | grep -qx SERVER_ACTIVE",
};
const contract = probeContract({ contract: "serving", timeoutMs: 3000 });

describe(contract.name, () => {
  for (const { name, run } of contract.cases) test(name, () => run(probe), 60_000);
});
