const stages = {
  unused: "Loading …",
  loading: "Loading the simulator …",
  ready: "Running the cluster …",
};

/** Shows loading in three stages: the page, the simulator and the run. */
export function LoadingBar({ simulator }: { simulator: keyof typeof stages }) {
  const value = 1 + Object.keys(stages).indexOf(simulator);
  return (
    <p class="loading">
      {stages[simulator]}
      <progress max={4} value={value} aria-label="Loading" />
    </p>
  );
}
