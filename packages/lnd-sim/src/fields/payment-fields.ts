import * as lnd from "@leaderlab/proto/lnd";
import { fieldRules } from "./field-rules.ts";

/** Fields of payments, invoices, routes and forwarding that no handler reads. */
export const paymentFields = [...fieldRules(lnd.router, {})];
