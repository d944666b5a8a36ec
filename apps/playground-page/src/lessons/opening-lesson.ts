/**
 * The lesson whose question index.html shows. Its first run is prerecorded, so that new visitors
 * need not wait for the simulator.
 */
export const openingLesson = "two-leaders";
