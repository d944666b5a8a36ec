import { createCase, flag } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { soundManifest } from "../../testing/sound-clusters.ts";

testAdvice("ROUTE005", [
  createCase(
    soundManifest,
    [flag("wallet-unlock-password-file=/wallet/password"), ""],
    "Set wallet-unlock-password-file",
  ),
  createCase(
    soundManifest,
    ["=/wallet/password", "=/secrets/password"],
    "Mount the password at /secrets/password",
    ["mountPath: /wallet", "mountPath: /secrets"],
  ),
]);
