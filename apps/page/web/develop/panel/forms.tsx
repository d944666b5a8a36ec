import type { ComponentChildren } from "preact";
import { listNeighbours } from "../../../src/develop/network-selection.ts";
import { suggestNodeName } from "../../../src/develop/network-view.ts";
import { Button } from "../../ui/button.tsx";
import { Checkbox, Form, SelectField, TextField } from "../../ui/fields.tsx";
import { useFields } from "../../ui/use-fields.ts";
import { addNode, type ChannelDraft, fund, openChannel, removeNode } from "../lab-commands.ts";
import { useLab } from "../use-lab.ts";
import type { FormRequest, Panel } from "./use-panel.ts";

/** One of the side panel's forms. Each keeps what the user has typed for as long as it is open. */
export function RequestedForm({ request, panel }: { request: FormRequest; panel: Panel }) {
  if (request.form === "addNode") return <NodeForm panel={panel} />;
  if (request.form === "openChannel") return <ChannelForm {...request} panel={panel} />;
  const { name } = request;
  if (request.form === "fund") return <FundForm name={name} panel={panel} />;
  return (
    <PanelForm
      title={`Remove ${name}?`}
      hint="This closes its channels, and deletes its wallet and credentials for good."
      verb={`Remove ${name}`}
      onSubmit={() => panel.submit(() => removeNode(name))}
      onCancel={panel.cancelForm}
    />
  );
}

function NodeForm({ panel }: { panel: Panel }) {
  const taken = useLab().view.nodes.map(({ name }) => name);
  const [draft, bind] = useFields({ name: suggestNodeName(taken), version: "" });
  const name = draft.name.trim();
  return (
    <PanelForm
      title="Add a node"
      hint="A simulated lnd with its own wallet and ports."
      verb="Add"
      onSubmit={() => panel.submit(() => addNode(name, draft.version.trim()), { node: name })}
      onCancel={panel.cancelForm}
    >
      <TextField label="Name" autocapitalize="none" {...bind("name")} />
      <TextField label="lnd version (optional)" placeholder="such as 0.19" {...bind("version")} />
    </PanelForm>
  );
}

function ChannelForm({ from, to, panel }: { from: string; to?: string; panel: Panel }) {
  const { view } = useLab();
  const names = view.nodes.filter(({ details }) => details !== undefined).map(({ name }) => name);
  const others = names.filter((name) => name !== from);
  const linked = listNeighbours(view, from);
  const [draft, bind] = useFields<ChannelDraft>({
    from,
    to: to ?? others.find((name) => !linked.includes(name)) ?? others[0] ?? from,
    capacity: "1,000,000",
    pushed: "0",
    isPrivate: false,
    isConfirmed: true,
  });
  const hint =
    others.length > 0
      ? "The lab gives the first node the coins that it needs."
      : "A channel needs two nodes. Add a node first.";
  return (
    <PanelForm
      title="Open a channel"
      hint={hint}
      verb="Open"
      onSubmit={() => panel.submit(() => openChannel(draft))}
      onCancel={panel.cancelForm}
    >
      <div class="row halves">
        <SelectField label="From" choices={names} {...bind("from")} />
        <SelectField label="To" choices={names} {...bind("to")} />
      </div>
      <div class="row halves">
        <TextField label="Capacity, sat" inputmode="numeric" {...bind("capacity")} />
        <TextField label="Push amount, sat" inputmode="numeric" {...bind("pushed")} />
      </div>
      <Checkbox label="Private" {...bind("isPrivate")} />
      <Checkbox label="Mine blocks to confirm it" {...bind("isConfirmed")} />
    </PanelForm>
  );
}

function FundForm({ name, panel }: { name: string; panel: Panel }) {
  const [draft, bind] = useFields({ amount: "100,000,000", isConfirmed: true });
  return (
    <PanelForm
      title={`Fund ${name}`}
      hint="Sends coins to its on-chain wallet."
      verb="Send"
      onSubmit={() => panel.submit(() => fund(name, draft.amount, draft.isConfirmed))}
      onCancel={panel.cancelForm}
    >
      <TextField label="Amount, sat" inputmode="numeric" {...bind("amount")} />
      <Checkbox label="Mine a block to confirm it" {...bind("isConfirmed")} />
    </PanelForm>
  );
}

interface PanelFormProps {
  readonly title: string;
  readonly hint: string;
  /** The caption of the submit button. */
  readonly verb: string;
  readonly onSubmit: () => void;
  readonly onCancel: () => void;
  readonly children?: ComponentChildren;
}

/** A form without fields asks for a confirmation, so its focus starts on Cancel. */
function focusFirstField(form: HTMLFormElement | null): void {
  const field = form?.querySelector<HTMLElement>("input, select, [type=button]");
  field?.focus();
  if (field instanceof HTMLInputElement) field.select();
}

function PanelForm({ title, hint, verb, onSubmit, onCancel, children }: PanelFormProps) {
  return (
    <Form ref={focusFirstField} aria-label={title} onSubmit={onSubmit}>
      <header>
        <h2>{title}</h2>
        <p class="quiet">{hint}</p>
      </header>
      {children}
      <div class="row actions">
        <button type="submit" class="main">
          {verb}
        </button>
        <Button onClick={onCancel}>Cancel</Button>
      </div>
    </Form>
  );
}
