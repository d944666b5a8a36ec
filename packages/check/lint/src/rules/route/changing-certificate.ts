import type { CheckRule } from "../rule.ts";
import { checkLink } from "./check-link.ts";

/** ROUTE006: clients pin one node's certificate. */
export const changingCertificate: CheckRule = {
  id: "ROUTE006",
  family: "route",
  impact: { consequence: "no-recovery" },
  title: "a certificate that clients reject after a failover",
  reason:
    "lnd's clients trust one self-signed tls.cert. A node that is not given a certificate and its key generates its own, so clients that trust the old leader's reject the new leader's. So does a client that dials a name which the certificate lacks.",
  advice:
    "Mount the same tls.cert and tls.key on every node, issued for the name that clients dial.",
  example: {
    wrong: "--tlsextradomain=lnd",
    right: "--tlscertpath=/tls/tls.crt --tlskeypath=/tls/tls.key",
  },
  check: {
    link: checkLink("certificate"),
  },
};
