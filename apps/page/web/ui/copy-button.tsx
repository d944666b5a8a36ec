import { copyText } from "./copy-text.ts";
import { FeedbackButton, type FeedbackButtonProps } from "./feedback-button.tsx";

/** A button that copies `text`. */
export function CopyButton({
  text,
  ...props
}: Omit<FeedbackButtonProps, "run"> & { text: string }) {
  const run = async () => ((await copyText(text)) ? "Copied" : "Couldn't copy");
  return <FeedbackButton {...props} run={run} />;
}

/** A shell command that is copied when clicked. */
export function Command({ text }: { text: string }) {
  return (
    <CopyButton class="command" title={`Copy: ${text}`} text={text}>
      {text}
    </CopyButton>
  );
}
