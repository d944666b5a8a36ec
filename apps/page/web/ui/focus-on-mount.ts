/** A ref that focuses its element. Browsers honour `autofocus` only while a page loads. */
export function focusOnMount(element: HTMLElement | null): void {
  element?.focus();
}
