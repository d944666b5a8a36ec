/** Copies text, and resolves with whether that worked. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    // Over plain HTTP from another machine, only the legacy command is available.
    const focused = document.activeElement as HTMLElement | null;
    const field = document.createElement("textarea");
    field.className = "unseen";
    field.value = text;
    // Everything outside a modal dialog is inert, and cannot be selected.
    (focused?.closest("dialog") ?? document.body).append(field);
    field.select();
    const isCopied = document.execCommand("copy");
    field.remove();
    focused?.focus();
    return isCopied;
  }
}
