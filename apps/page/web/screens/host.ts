/** The URL of the lab's API. Undefined unless a running lab serves this page. */
export const apiAddress = document.documentElement.dataset["api"];

/** Whether the page opens on the running lab instead of a simulation. */
export const opensLive = document.documentElement.dataset["opens"] === "live";

/** The running lab's default view: Develop if the lab has a folder, and otherwise Live. */
export const liveHash =
  document.documentElement.dataset["view"] === "develop" ? "#develop" : "#live";

/** Only the published site has the manual. A lab can't serve it, because it needs inline styles. */
export const hasManual = "manual" in document.documentElement.dataset;
