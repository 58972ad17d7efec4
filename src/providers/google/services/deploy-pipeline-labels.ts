// The labels that a team's deploy pipelines leave on a service, job or function. inventory/deploy-pipelines.ts judges by them.

export interface Pipeline {
  /** Completes "Deployed by ...". */
  readonly name: string;
  /** Matches one label, as `KEY=VALUE`. */
  readonly label: RegExp;
}

export const FIREBASE_CLI = /^deployment-tool=cli-firebase/;

/** The first match counts. gcloud and the console leave labels too, but those are a person's tools. */
export const PIPELINES: readonly Pipeline[] = [
  { name: 'GitHub Actions', label: /^(managed-by|deployment-tool)=github-actions$/ },
  { name: 'Cloud Deploy', label: /^managed-by=google-cloud-deploy$/ },
  { name: 'Cloud Build', label: /^(managed-by=gcp-cloud-build-|gcb-(build|trigger)-id=)/ },
  { name: "Firebase's command line", label: FIREBASE_CLI },
  { name: 'a pipeline', label: /^commit-sha=./ },
];

/** The labels to which a pipeline gives a new value with each deploy. */
export const DEPLOY_STAMPS: readonly string[] = ['commit-sha', 'gcb-build-id', 'release-id', 'firebase-functions-hash'];
