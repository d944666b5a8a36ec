/** Text with whatever it has in backticks as code. */
export function WithCode({ text }: { text: string }) {
  return text
    .split(/`([^`]+)`/)
    .map((piece, index) => (index % 2 === 0 ? piece : <code key={index}>{piece}</code>));
}
