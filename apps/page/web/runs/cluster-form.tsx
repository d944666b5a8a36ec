import { useLayoutEffect, useState } from "preact/hooks";
import { playgroundScenario, writeLink } from "../../src/run-link.ts";
import type { RunSpec } from "../../src/simulation/start-run.ts";
import { SelectField } from "../ui/fields.tsx";

const choices = {
  nodes: ["1", "2", "3", "4", "5", "7"],
  members: ["1", "3", "5"],
  peers: ["0", "1", "2"],
  database: ["etcd", "Postgres"],
};
const labels = {
  nodes: "Nodes",
  members: "etcd members",
  database: "Database",
  peers: "Peers with channels",
};

/** The form for choosing a different cluster. The choice is stored in the URL, and starts a new run. */
export function ClusterForm({ spec: { scenario, seed } }: { spec: RunSpec }) {
  const current = {
    nodes: String(scenario.nodes),
    members: String(scenario.etcdMembers ?? 1),
    database: scenario.database === "postgres" || scenario.fence ? "Postgres" : "etcd",
    peers: String(scenario.peers.length),
  };
  // A field shows the new value while the run is still being simulated.
  const [values, setValues] = useState(current);
  useLayoutEffect(() => setValues(current), [scenario]);
  const start = (next: typeof values) => {
    setValues(next);
    const chosen = playgroundScenario(
      Number(next.nodes),
      scenario.ttl,
      Number(next.members),
      Number(next.peers),
    );
    location.hash = writeLink({
      scenario: {
        ...chosen,
        watchdog: scenario.watchdog === true,
        ...(next.database === "Postgres" && {
          database: "postgres",
          fence: scenario.fence === true,
          handover: scenario.handover === true,
        }),
      },
      seed,
      steps: [],
    });
  };
  return (
    <details>
      <summary>Cluster settings</summary>
      <div class="break">
        {(Object.keys(labels) as (keyof typeof labels)[]).map((name) => (
          <SelectField
            key={name}
            label={labels[name]}
            choices={[...new Set([...choices[name], values[name]])]}
            value={values[name]}
            onChange={(value) => start({ ...values, [name]: value })}
          />
        ))}
      </div>
    </details>
  );
}
