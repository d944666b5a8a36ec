/**
 * The lesson whose incident appears in index.html. Its first run is prerecorded, so that new
 * visitors do not have to wait for the simulator.
 */
export const openingLesson = "two-leaders";
