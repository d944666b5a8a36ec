import { useLayoutEffect, useRef, useState } from "preact/hooks";
import {
  exampleIncident,
  failureModes,
  type IncidentInput,
} from "../../src/incident/incident-input.ts";
import { classes } from "../ui/classes.ts";
import { Form } from "../ui/fields.tsx";
import type { BindField } from "../ui/use-fields.ts";
import type { Refusal } from "./use-analysis.ts";

interface IncidentFormProps {
  readonly bind: BindField<IncidentInput>;
  readonly refusal: Refusal | undefined;
  readonly onSubmit: () => void;
}

const counts = ["1", "2", "3", "4", "5"].map((count) => [count, count] as const);
const incidents = Object.entries(failureModes).map(([name, { label }]) => [name, label] as const);

/** The "Your cluster" form. */
export function IncidentForm({ onSubmit, ...form }: IncidentFormProps) {
  // The number of trials can only be changed through a link.
  const [hasTries] = useState(form.bind("tries").value !== exampleIncident.tries);
  return (
    <Form class="incident-form" onSubmit={onSubmit}>
      <h2>Your cluster</h2>
      <p class="quiet">
        What you paste stays in your browser. Shared links contain only the probe and the election
        settings.
      </p>
      <Field {...form} name="conf" label="lnd.conf" rows={9} />
      <Field
        {...form}
        name="probe"
        label="Readiness probe (a command, or Kubernetes YAML)"
        rows={3}
      />
      <Field {...form} name="nodes" label="Nodes" choices={counts} />
      <Field {...form} name="members" label="etcd members" choices={counts} />
      <Field {...form} name="broke" label="Incident" choices={incidents} />
      <Field {...form} name="seconds" label="Duration (seconds)" />
      <Field {...form} name="latency" label="Round trip to etcd (ms)" />
      <Field {...form} name="takeover" label="Takeover (seconds)" />
      {hasTries && <Field {...form} name="tries" label="Runs" />}
      <button type="submit" class="main wide">
        Simulate this outage <kbd>Enter</kbd>
      </button>
      <p class="quiet">
        The runs search for the worst case. They vary how long the leader has led, the moment of the
        fault, whether clients are calling, and the seed.
      </p>
    </Form>
  );
}

/** A field is a number, unless it has `rows` or `choices`. */
interface FieldProps extends Omit<IncidentFormProps, "onSubmit"> {
  readonly name: keyof IncidentInput;
  readonly label: string;
  readonly rows?: number;
  readonly choices?: readonly (readonly [value: string, caption: string])[];
}

/** A field that was refused shows why, and takes the focus with the offending line selected. */
function Field({ name, label, rows, choices, bind, refusal }: FieldProps) {
  const { value, onChange } = bind(name);
  const problem = refusal?.field === name ? refusal : undefined;
  const element = useRef<HTMLLabelElement>(null);
  useLayoutEffect(() => {
    if (problem === undefined) return;
    const input = element.current?.control as HTMLTextAreaElement;
    if (problem.line !== undefined) {
      const upToLine = input.value.split("\n").slice(0, problem.line).join("\n");
      input.setSelectionRange(upToLine.lastIndexOf("\n") + 1, upToLine.length);
    }
    input.focus();
  }, [problem]);
  const props = {
    id: `incident-${name}`,
    name,
    value,
    onInput: ({ target }: Event) => onChange((target as HTMLInputElement).value),
    ...(problem && { "aria-invalid": true, "aria-describedby": "incident-problem" }),
  };
  return (
    <>
      <label ref={element} for={props.id} class={classes(!rows && "half")}>
        {label}
        {rows && <textarea {...props} rows={rows} spellcheck={false} autocapitalize="off" />}
        {choices && (
          <select {...props}>
            {choices.map(([choice, caption]) => (
              <option key={choice} value={choice}>
                {caption}
              </option>
            ))}
          </select>
        )}
        {!rows && !choices && <input {...props} inputmode="decimal" />}
      </label>
      {problem && (
        <p class="problem" id="incident-problem" role="alert">
          {problem.message}
        </p>
      )}
    </>
  );
}
