import { useEffect, useState } from "preact/hooks";
import { Button, type ButtonProps } from "./button.tsx";
import { afterFrames } from "./frames.ts";

const feedbackMs = 2000;

export interface FeedbackButtonProps extends ButtonProps {
  /** The accessible name, if the caption says too little. It must contain the caption. */
  readonly label?: string;
  /** Does the work, and resolves with a word or two about how it went. */
  readonly run: () => Promise<string | undefined>;
}

/** A button whose caption briefly gives way to the result of pressing it. */
export function FeedbackButton({ run, label, children, ...props }: FeedbackButtonProps) {
  const [feedback, setFeedback] = useState<{ text: string; minWidth: string }>();
  useEffect(() => feedback && afterFrames(feedbackMs, () => setFeedback(undefined)), [feedback]);
  const press = async ({ offsetWidth }: HTMLElement) => {
    setFeedback(undefined);
    const text = await run();
    if (text !== undefined) setFeedback({ text, minWidth: `${offsetWidth}px` });
  };
  return (
    <Button
      {...props}
      aria-live="polite"
      aria-label={label && feedback ? `${feedback.text}: ${label}` : label}
      style={{ minWidth: feedback?.minWidth }}
      onClick={({ currentTarget }) => press(currentTarget)}
    >
      {feedback?.text ?? children}
    </Button>
  );
}
