import * as lnd from "@leaderlab/proto/lnd";
import { fieldRules } from "./field-rules.ts";

/** Fields of channels, peers, the graph and the on-chain wallet that no handler reads. */
export const channelFields = [...fieldRules(lnd.lightning, {})];
