import type { Answers } from './answers.ts';

/** What differs between the forges. */
interface Pipeline {
  /** The template of each file. */
  readonly files: Readonly<Record<string, string>>;
  /** For the bootstrap playbook. The claims are those of a job's ID token. */
  readonly trust: Readonly<Record<'issuer' | 'idClaim' | 'runClaim' | 'planCondition' | 'applyCondition', string>>;
  /** What a person must set in the forge. */
  readonly settings: readonly string[];
}

export const GITLAB_FILE = '.gitlab-ci.yml';
const GITLAB_INCLUDE = '.gitlab/infra.yml';
/** Starts another item of `conditions` in the bootstrap playbook. */
const NEXT_CONDITION = '\n        - ';

export function githubPipeline({ branch, issuer }: Answers): Pipeline {
  return {
    files: {
      '.github/workflows/infra.yml': 'src/cli/init/templates/github.yml',
      '.github/actions/infra/action.yml': 'action.yml',
    },
    trust: {
      issuer: issuer || 'https://token.actions.githubusercontent.com',
      idClaim: 'repository_id',
      runClaim: 'run_id',
      // A stranger can start other events, such as pull_request_target and issue_comment.
      planCondition: "assertion.event_name in ['pull_request', 'schedule', 'workflow_dispatch']",
      applyCondition: [
        "assertion.environment == 'infra-apply'",
        `assertion.ref == 'refs/heads/${branch}'`,
        "assertion.event_name == 'push'",
      ].join(NEXT_CONDITION),
    },
    settings: [`Protect the branch ${branch}, and create the environment infra-apply with required reviewers.`],
  };
}

/** GitLab reads one file, so a repository that has other jobs must include ours. */
export function gitlabPipeline({ branch, issuer }: Answers, hasOtherJobs: boolean): Pipeline {
  return {
    files: { [hasOtherJobs ? GITLAB_INCLUDE : GITLAB_FILE]: 'src/cli/init/templates/gitlab.yml' },
    trust: {
      issuer: issuer || 'https://gitlab.com',
      idClaim: 'project_id',
      runClaim: 'job_id',
      planCondition: "assertion.pipeline_source in ['merge_request_event', 'schedule']",
      applyCondition: [
        "assertion.environment == 'infra-apply'",
        "assertion.environment_protected == 'true'",
        `assertion.ref_path == 'refs/heads/${branch}'`,
        "assertion.ref_protected == 'true'",
        "assertion.pipeline_source == 'push'",
      ].join(NEXT_CONDITION),
    },
    settings: [
      ...(hasOtherJobs ? [`Add to ${GITLAB_FILE}: include: [{ local: ${GITLAB_INCLUDE} }]`] : []),
      `Protect the branch ${branch} and the environment infra-apply, and add a nightly schedule.`,
      'Set the masked variable GITLAB_TOKEN, for the environments infra-*, to a project access token (Reporter, api).',
      'Turn ci_allow_fork_pipelines_to_run_in_parent_project off.',
    ],
  };
}
