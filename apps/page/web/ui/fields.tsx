import type { FormHTMLAttributes, InputHTMLAttributes } from "preact";
import { Button } from "./button.tsx";

/** A value with its caption, or a value that is its own caption. */
export type Choice<Value extends string> = Value | readonly [value: Value, caption: string];

interface FieldProps<Value> {
  readonly label: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

interface ChoiceProps<Value extends string> extends FieldProps<Value> {
  readonly choices: readonly Choice<NoInfer<Value>>[];
}

const toPair = <Value extends string>(choice: Choice<Value>) =>
  typeof choice === "string" ? ([choice, choice] as const) : choice;

/**
 * A drop-down list. Preact would restore a `value` on every frame of a run, and so undo a choice that
 * Firefox has yet to report. A choice that was refused is restored on blur instead.
 */
export function SelectField<Value extends string>(props: ChoiceProps<Value>) {
  const { label, choices, value, onChange } = props;
  return (
    <label>
      <span>{label}</span>
      <select
        aria-label={label}
        onBlur={({ currentTarget }) => {
          currentTarget.value = value;
        }}
        onChange={({ currentTarget }) => onChange(currentTarget.value as Value)}
      >
        {choices.map(toPair).map(([choice, caption]) => (
          <option key={choice} value={choice} selected={choice === value}>
            {caption}
          </option>
        ))}
      </select>
    </label>
  );
}

/** A group of buttons of which one is pressed. */
export function Segmented<Value extends string>(props: ChoiceProps<Value>) {
  const { label, choices, value, onChange } = props;
  return (
    // biome-ignore lint/a11y/useSemanticElements: These are buttons, and not form fields.
    <div class="segmented" role="group" aria-label={label}>
      {choices.map(toPair).map(([choice, caption]) => (
        <Button key={choice} aria-pressed={choice === value} onClick={() => onChange(choice)}>
          {caption}
        </Button>
      ))}
    </div>
  );
}

type InputProps = Pick<
  InputHTMLAttributes<HTMLInputElement>,
  "autocapitalize" | "class" | "inputmode" | "maxlength" | "placeholder" | "ref"
>;

export function TextField({ label, onChange, ...props }: FieldProps<string> & InputProps) {
  return (
    <label class="grow">
      <span>{label}</span>
      <input
        {...props}
        autocomplete="off"
        spellcheck={false}
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
      />
    </label>
  );
}

export function Checkbox({ label, value, onChange }: FieldProps<boolean>) {
  return (
    <label class="check">
      <input type="checkbox" checked={value} onChange={() => onChange(!value)} /> {label}
    </label>
  );
}

type FormProps = Pick<FormHTMLAttributes<HTMLFormElement>, "children" | "class" | "id" | "ref">;

/** A form that the page handles itself. */
export function Form({ onSubmit, ...props }: FormProps & { onSubmit: () => unknown }) {
  const submit = (event: Event) => {
    event.preventDefault();
    onSubmit();
  };
  return <form {...props} onSubmit={submit} />;
}
