import { useState } from "preact/hooks";

/** Returns the props that connect a field to one of a form's values. */
export type BindField<Values> = <Key extends keyof Values>(
  key: Key,
) => { readonly value: Values[Key]; readonly onChange: (value: Values[Key]) => void };

/** Holds a form's values. Connect a field with `<TextField {...bind("name")} />`. */
export function useFields<Values extends object>(initial: Values) {
  const [values, setValues] = useState(initial);
  const bind: BindField<Values> = (key) => ({
    value: values[key],
    onChange: (value) => setValues((current) => ({ ...current, [key]: value })),
  });
  return [values, bind] as const;
}
