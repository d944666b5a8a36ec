import type { ClusterState } from "@leaderlab/cluster-core/state";
import { useState } from "preact/hooks";
import {
  type FaultType,
  faultTypes,
  getFaultDefinition,
  listFaultTargets,
} from "../../src/faults.ts";
import type { Action } from "../../src/run-link.ts";
import { Form, SelectField } from "../ui/fields.tsx";

interface FaultFormProps {
  readonly state: ClusterState;
  readonly selected: string;
  readonly onAction: (action: Action) => void;
}

/** The form for injecting any fault. Its target follows the selection until the user picks one. */
export function FaultForm({ state, selected, onAction }: FaultFormProps) {
  const [{ type, typed }, setFault] = useState<{ type: FaultType; typed?: string }>({
    type: "slow",
  });
  const [target, setTarget] = useState("");
  const types = faultTypes.filter((each) => listFaultTargets(each, state).length > 0);
  const targets = listFaultTargets(type, state);
  const selectedLink = `${selected}:etcd`;
  const on =
    [target, selectedLink].find((each) => targets.includes(each)) ?? targets[0] ?? selectedLink;
  const { amount } = getFaultDefinition(type);
  const isDefault = typed === undefined || Number(typed) === amount?.defaultValue;
  return (
    <Form
      class="break"
      data-part="break-form"
      onSubmit={() => onAction({ verb: type, on: isDefault ? on : `${on}.${Number(typed)}` })}
    >
      <SelectField
        label="What"
        choices={types.map((each) => [each, getFaultDefinition(each).caption])}
        value={type}
        onChange={(next) => setFault({ type: next })}
      />
      <SelectField
        label="Where"
        choices={targets.map((name) => [name, describeTarget(name)])}
        value={on}
        onChange={setTarget}
      />
      {amount && (
        <label>
          {amount.unit}
          <input
            type="number"
            min={1}
            max={86_400_000}
            required
            value={typed ?? String(amount.defaultValue)}
            onInput={({ currentTarget }) => setFault({ type, typed: currentTarget.value })}
          />
        </label>
      )}
      <button type="submit">Break</button>
    </Form>
  );
}

function describeTarget(target: string): string {
  if (target === "etcd") return "etcd itself";
  const [from = "", to = ""] = target.split(":");
  return from === "*" ? `every link to ${to}` : `${from} – ${to}`;
}
