/** Returns a function that runs tasks one at a time. A task starts synchronously if none is pending. */
export function createSerializer(): (task: () => Promise<void>) => Promise<void> {
  let lastTask: Promise<void> | undefined;
  return (task) => {
    const result = lastTask === undefined ? task() : lastTask.then(task, task);
    lastTask = result;
    const release = () => {
      if (lastTask === result) lastTask = undefined;
    };
    result.then(release, release);
    return result;
  };
}
