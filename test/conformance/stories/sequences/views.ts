/** Removes what two runs on real lnd don't agree on, beyond what the stories' mask removes. */
import { isObject } from "../mask.ts";
import { at, type Fields, list } from "../values.ts";

export const ignoredKeys = [
  // Change has a random position.
  ...["output_index", "change_output_index"],
  // Updates are signed in batches that depend on timing.
  ...["num_updates", "num_forwarding_packages"],
];

/** Copies a response without the values that depend on chance, on timing or on the faucet. */
export function stabilize(value: unknown, key = ""): unknown {
  if (Array.isArray(value)) return value.map((item) => stabilize(item));
  if (typeof value === "string") return value.replaceAll(/(?<=[0-9a-f]{64}):\d+/g, ":n");
  // A probability decays with time.
  if (key === "success_prob") return Number(value).toFixed(2);
  if (!isObject(value)) return value;
  // When two peers dial each other at once, either connection may remain.
  if ("ping_time" in value) return { ...value, address: "", inbound: null };
  // GetNetworkInfo skips the rest of a node's channels, in random order, at one that it has seen.
  if ("graph_diameter" in value) return { num_nodes: value["num_nodes"] };
  const entries = Object.entries(withoutFailedParts(withoutFaucet(value)));
  return Object.fromEntries(entries.map(([name, item]) => [name, stabilize(item, name)]));
}

function withoutFaucet(transaction: Fields): Fields {
  const inputs = list(transaction, "previous_outpoints");
  if (inputs.length === 0 || inputs.some((input) => at(input, "is_our_output"))) return transaction;
  const outputs = list(transaction, "output_details");
  const output_details = outputs.filter((output) => at(output, "is_our_address"));
  return { ...transaction, previous_outpoints: [], dest_addresses: [], output_details };
}

/** lnd sends a payment's next part before it knows whether the last has failed. */
function withoutFailedParts(payment: Fields): Fields {
  const attempts = "payment_index" in payment ? list(payment, "htlcs") : [];
  const isPart = (attempt: unknown) =>
    at(attempt, "route.hops.-1.amt_to_forward_msat") !== payment["value_msat"];
  if (!attempts.some(isPart)) return payment;
  return { ...payment, htlcs: attempts.filter((attempt) => at(attempt, "status") !== "FAILED") };
}

/** Keeps a stream's last message. How many updates precede it depends on timing. */
export const lastMessage = (messages: readonly unknown[]) => messages.at(-1) ?? null;

/** Keeps a stream's messages, under a key whose list the mask sorts. */
export const inAnyOrder = (messages: readonly unknown[]) => ({ htlcs: messages });
