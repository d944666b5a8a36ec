import { createCase, flag } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { wiredManifest } from "../../testing/wired-clusters.ts";

testAdvice("ROUTE005", [
  createCase(
    wiredManifest,
    [flag("wallet-unlock-password-file=/wallet/password"), ""],
    "Set wallet-unlock-password-file",
  ),
  createCase(
    wiredManifest,
    ["=/wallet/password", "=/secrets/password"],
    "Mount the password at /secrets/password",
    ["mountPath: /wallet", "mountPath: /secrets"],
  ),
]);
