/** The lesson whose question index.html asks. Its first run is recorded, so that a first visit waits for no simulator. */
export const openingLesson = "two-leaders";
