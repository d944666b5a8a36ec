import { useRef } from "preact/hooks";

/** Returns a ref to the value of the latest render, for callbacks that outlive a render. */
export function useLatest<Value>(value: Value): { readonly current: Value } {
  const ref = useRef(value);
  ref.current = value;
  return ref;
}
