import { program } from "@leaderlab/text";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { ClusterForm } from "../../src/your-cluster/cluster-link.ts";
import type { Refusal } from "../../src/your-cluster/read-form.ts";
import { hasManual } from "../screens/host.ts";
import { classes } from "../ui/classes.ts";
import { Form } from "../ui/fields.tsx";
import type { BindField } from "../ui/use-fields.ts";

interface SettingsFormProps {
  readonly bind: BindField<ClusterForm>;
  readonly refusal: Refusal | undefined;
  readonly onSubmit: () => void;
}

/** The "Your cluster" form. */
export function SettingsForm({ onSubmit, ...form }: SettingsFormProps) {
  return (
    <Form class="settings-form" onSubmit={onSubmit}>
      <h1>Your cluster</h1>
      <p class="quiet">
        What you paste stays in this browser tab. Shared links contain only the probe, the release
        and the election settings.
      </p>
      <Field {...form} name="conf" label="lnd.conf" rows={9} />
      <Field
        {...form}
        name="probe"
        label="Readiness probe (a command, or Kubernetes YAML)"
        rows={5}
      />
      <Field {...form} name="version" label="Release of lnd" />
      <Field {...form} name="latency" label="Round trip to etcd (ms)" />
      <Field {...form} name="takeover" label="Takeover (seconds)" />
      <button type="submit" class="main wide">
        Simulate your cluster <kbd>Enter</kbd>
      </button>
      <p class="quiet">
        The takeover lasts from winning the election to serving: 3 to 5 s on a test network, and up
        to minutes with mainnet’s graph or many payments. “{program} drill” measures it on a staging
        cluster.{" "}
        {hasManual && (
          <a href="manual/guides/native-sql.html#how-long-a-takeover-lasts">
            See the measurements.
          </a>
        )}
      </p>
    </Form>
  );
}

/** A field is a number, unless it has `rows`. */
interface FieldProps extends Omit<SettingsFormProps, "onSubmit"> {
  readonly name: keyof ClusterForm;
  readonly label: string;
  readonly rows?: number;
}

/** A field that was refused shows why, and takes the focus with the offending line selected. */
function Field({ name, label, rows, bind, refusal }: FieldProps) {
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
    id: `settings-${name}`,
    name,
    value,
    onInput: ({ target }: Event) => onChange((target as HTMLInputElement).value),
    ...(problem && { "aria-invalid": true, "aria-describedby": "settings-problem" }),
  };
  return (
    <>
      <label ref={element} for={props.id} class={classes(!rows && "narrow")}>
        {label}
        {rows ? (
          <textarea {...props} rows={rows} spellcheck={false} autocapitalize="off" />
        ) : (
          <input {...props} inputmode="decimal" />
        )}
      </label>
      {problem && (
        <p class="problem" id="settings-problem" role="alert">
          {problem.message}
        </p>
      )}
    </>
  );
}
