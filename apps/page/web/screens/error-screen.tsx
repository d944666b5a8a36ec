import { Screen } from "./screen.tsx";

/** Stands in for a screen that failed to open. */
export function ErrorScreen({ message }: { message: string }) {
  const title = "Couldn't open this link";
  return (
    <Screen name="Lessons" layout="list" title={title}>
      <main class="solo">
        <div class="course">
          <h1>{title}</h1>
          <p class="problem" role="alert">
            {message}
          </p>
          <p class="ways">
            <a class="next" href="#lessons">
              All lessons
            </a>
            <a href="#seed=1">Break a cluster yourself</a>
          </p>
        </div>
      </main>
    </Screen>
  );
}
