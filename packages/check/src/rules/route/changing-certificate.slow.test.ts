import { createCase, flag } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { wiredManifest } from "../../testing/wired-clusters.ts";

testAdvice("ROUTE006", [
  createCase(
    wiredManifest,
    ["dnsNames: [lnd.pay.svc, ", "dnsNames: ["],
    "Issue the certificate for lnd",
    ["dnsNames: [", "dnsNames: [lnd, "],
  ),
  createCase(
    wiredManifest,
    [flag("tlskeypath=/tls/tls.key"), ""],
    "Mount the shared key at /root/.lnd/tls.key",
    [
      "volumeMounts:\n",
      "volumeMounts:\n            - {name: tls, mountPath: /root/.lnd/tls.key, subPath: tls.key}\n",
    ],
  ),
]);
