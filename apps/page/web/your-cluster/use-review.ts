import { useState } from "preact/hooks";
import {
  type ClusterForm,
  type RunLink,
  writeClusterLink,
} from "../../src/your-cluster/cluster-link.ts";
import type { Refusal, ReviewedCluster } from "../../src/your-cluster/read-form.ts";
import type { RecordedRun } from "../../src/your-cluster/record-run.ts";
import { planWorstRun } from "../../src/your-cluster/worst-run.ts";
import { usePage } from "../screens/page-context.ts";

/** The results for a form so far. */
export interface Review {
  readonly isWorking?: boolean;
  readonly refusal?: Refusal;
  readonly cluster?: ReviewedCluster;
  readonly worst?: { readonly link: RunLink; readonly run: RecordedRun };
  readonly error?: string;
}

/** Has the worker review a form, and then simulate its worst run. An edit outdates the results. */
export function useReview(form: ClusterForm) {
  const { simulation } = usePage();
  const [review, setReview] = useState<Review>({});
  const [reviewedLink, setReviewedLink] = useState("");
  const start = async () => {
    setReviewedLink(writeClusterLink(form));
    simulation.dropResponses();
    setReview({ isWorking: true });
    try {
      const cluster = await simulation.request("reviewCluster", { form });
      if ("field" in cluster) return setReview({ refusal: cluster });
      setReview({ cluster, isWorking: true });
      const link = planWorstRun(form, cluster.settings);
      setReview({
        cluster,
        worst: { link, run: await simulation.request("clusterRun", { link }) },
      });
    } catch (error) {
      setReview((last) => ({ ...last, isWorking: false, error: (error as Error).message }));
    }
  };
  const isOutdated = review.cluster !== undefined && reviewedLink !== writeClusterLink(form);
  return [review, start, isOutdated] as const;
}
