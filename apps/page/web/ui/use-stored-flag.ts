import { useState } from "preact/hooks";

/** A choice that localStorage remembers. `fallback` applies until the user has made it. */
export function useStoredFlag(key: string, fallback: boolean) {
  const [stored, setStored] = useState(() => {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  });
  const set = (value: boolean) => {
    setStored(String(value));
    try {
      localStorage.setItem(key, String(value));
    } catch {
      // Without storage, the choice lasts until the screen closes.
    }
  };
  return [stored === null ? fallback : stored === "true", set] as const;
}
