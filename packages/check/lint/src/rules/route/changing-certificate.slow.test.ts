import { createCase, flag } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { soundManifest } from "../../testing/sound-clusters.ts";

testAdvice("ROUTE006", [
  createCase(
    soundManifest,
    ["dnsNames: [lnd.pay.svc, ", "dnsNames: ["],
    "Issue the certificate for lnd",
    ["dnsNames: [", "dnsNames: [lnd, "],
  ),
  createCase(
    soundManifest,
    [flag("tlskeypath=/tls/tls.key"), ""],
    "Mount the shared key at /root/.lnd/tls.key",
    [
      "volumeMounts:\n",
      "volumeMounts:\n            - {name: tls, mountPath: /root/.lnd/tls.key, subPath: tls.key}\n",
    ],
  ),
]);
