import { previewPageName } from "../../src/course/share-pages.ts";
import { copyText } from "../ui/copy-text.ts";

/** Whether the page's address is one that other computers cannot open. */
export const isLoopback = /^(127(\.\d+){3}|0\.0\.0\.0|\[::1\]|(.+\.)?localhost)$/.test(
  location.hostname,
);

/** Copies a link to this fragment, and resolves to the confirmation to show. */
export async function copyLink(hash: string): Promise<string> {
  if (await copyText(shareUrl(hash)))
    return isLoopback ? "Copied, for this computer only" : "Copied";
  history.replaceState(null, "", `#${hash}`);
  return "Copy it from the address bar";
}

/** Shares a fragment through a phone's share sheet, or else copies it and resolves as `copyLink`. */
export async function shareLink(hash: string, text: string): Promise<string | undefined> {
  const hasShareSheet = "share" in navigator && matchMedia("(pointer: coarse)").matches;
  if (!hasShareSheet) return copyLink(hash);
  // Dismissing the sheet rejects, which is not an error.
  await navigator.share({ text, url: shareUrl(hash) }).catch(() => {});
  return undefined;
}

/** Returns the URL to share for a fragment: its preview page if it has one, or else this page. */
function shareUrl(hash: string): string {
  return new URL(previewPageName(hash) ?? `#${hash}`, location.href).href;
}
