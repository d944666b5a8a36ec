import { playgroundScenario, writeLink } from "../../src/run-link.ts";
import type { RunSpec } from "../../src/simulation/start-run.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { select } from "./fault-form.ts";

const choices = {
  nodes: ["1", "2", "3", "4", "5", "7"],
  members: ["1", "3", "5"],
  peers: ["0", "1", "2"],
  ttl: ["6s", "30s", "60s", "90s"],
};

/**
 * Draws the form for choosing a different cluster. The choice is stored in the URL, and starts a
 * new run.
 */
export function drawClusterForm({ scenario, seed }: RunSpec): PageChild {
  const { nodes, etcdMembers = 1, ttl } = scenario;
  const peers = scenario.peers.length;
  const start = (...args: Parameters<typeof playgroundScenario>) => {
    location.hash = writeLink({ scenario: playgroundScenario(...args), seed, steps: [] });
  };
  const field = (
    label: string,
    presets: readonly string[],
    value: string,
    choose: (value: string) => void,
  ) => {
    const options = presets.includes(value) ? presets : [...presets, value];
    return select(
      label,
      options.map((option) => [option, option.replace(/s$/, " s")]),
      value,
      ({ target }) => choose((target as HTMLSelectElement).value),
    );
  };
  return make(
    "details",
    { "data-key": "another cluster", "data-part": "cluster-form" },
    make("summary", {}, "Cluster settings"),
    make(
      "div",
      { class: "break" },
      field("Nodes", choices.nodes, String(nodes), (value) =>
        start(Number(value), ttl, etcdMembers, peers),
      ),
      field("etcd members", choices.members, String(etcdMembers), (value) =>
        start(nodes, ttl, Number(value), peers),
      ),
      field("Lease TTL", choices.ttl, ttl, (value) => start(nodes, value, etcdMembers, peers)),
      field("Peers with channels", choices.peers, String(peers), (value) =>
        start(nodes, ttl, etcdMembers, Number(value)),
      ),
    ),
  );
}
