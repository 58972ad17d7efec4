// A cloud's part of the jobs that `infra init --ci` writes. The jobs' templates are the same for every cloud.

export interface PipelineNames {
  /** The id of the pipeline's own project or folder. */
  readonly home: string;
  readonly repositoryId: string;
}

/** Its texts go into GitHub's workflows, and may have their expressions. */
export interface PipelineJobs {
  logUrl(bucket: string): string;
  /** The workflow's variables that `signIn` reads. */
  variables(names: PipelineNames): Readonly<Record<string, string>>;
  /** The Action's inputs with which a job signs in as an identity of the bootstrap. */
  signIn(identity: string, names: PipelineNames): Readonly<Record<'identity-provider' | 'service-account', string>>;
  /** The programs that a job needs to reach the cloud. `init` has a template install-<name>.yml for each. */
  readonly tools: readonly string[];
  /** False if the cloud sees only a token's subject. Each job then has a GitHub environment, which must guard the branch. */
  readonly checksBranch: boolean;
  /** False if the cloud can't test a write beforehand, so that `--preflight` would only warn. */
  readonly hasPreflight: boolean;
  /** The reason for each sort of pipeline that the cloud can't have. */
  readonly refusals: { readonly gitlab?: string; readonly previews?: string };
}
