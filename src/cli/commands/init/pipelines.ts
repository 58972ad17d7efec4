import { PLANNER, WATCHER } from '../../../core/documents/pipeline-access.ts';
import type { PipelineJobs, PipelineNames } from '../../../core/documents/pipeline-jobs.ts';
import type { Answers } from './answers.ts';
import { TEMPLATES, type Texts, type Values } from './fill-templates.ts';

/** The names in the jobs, and in the forge's settings. */
interface Names extends PipelineNames {
  readonly bootstrapFile: string;
  /** The lines of the matrix. */
  readonly jobs: readonly string[];
  /** The forge's environments that approve an apply. */
  readonly approvals: readonly string[];
  /** The forge's variable that takes the bootstrap's output. */
  readonly variable: string;
}

/** The parts that differ between the forges. */
export interface Pipeline {
  /** The file that has the matrix. */
  readonly file: string;
  /** The template of each file. */
  readonly files: Readonly<Record<string, string>>;
  /** The template of each job that applies. */
  readonly applyJob: string;
  /** The cloud's part of those templates. */
  readonly values: Values;
  /** The lines with which a job signs in, unless its template has them. */
  signIn(identity: string): readonly string[];
  /** For the bootstrap playbook. The claims are those of a job's ID token. */
  readonly trust: Readonly<
    Record<'issuer' | 'idClaim' | 'runClaim' | `${'plan' | 'apply' | 'watch' | 'preview'}Condition`, string>
  >;
  /** The settings that a person must make in the forge. The top of `file` lists them. */
  readonly settings: readonly string[];
  /** The next step that leads to that list. */
  readonly settingsStep: string;
  /** The additions of `--changed-only` to both. */
  readonly changedOnly: { readonly settings: readonly string[]; readonly step: readonly string[] };
  /** Where the bootstrap's output goes. */
  readonly variable: string;
}

const GITHUB_ISSUER = 'https://token.actions.githubusercontent.com';
const GITHUB_FILE = '.github/workflows/infra.yml';
export const GITLAB_FILE = '.gitlab-ci.yml';
const GITLAB_INCLUDE = '.gitlab/infra.yml';
const INCLUDE_STEP = `Add to ${GITLAB_FILE}: include: [{ local: ${GITLAB_INCLUDE} }]. `;
const INCLUDE_SETTINGS = [
  `Include this file in ${GITLAB_FILE}. If that lists its stages, they need test and deploy.`,
  `Check your own jobs: from now on, only the merge request pipeline decides a merge. The workflow rules below put jobs without rules into it. Your own workflow rules, and tests with rules, only or except, must admit merge_request_event.`,
];
const EVERY_MERGE =
  'Approve the apply jobs of every merge: they apply only the stacks that it changes. See docs/guides/many-teams.md of infra.';
/** Starts another item of `conditions` in the bootstrap playbook. */
const NEXT_CONDITION = '\n        - ';

export function githubPipeline(
  { branch, issuer }: Answers,
  names: Names,
  cloud: PipelineJobs,
  hasPreviews: boolean,
): Pipeline {
  const { jobs, approvals } = names;
  const guard = cloud.checksBranch ? guardByCloud(names) : guardByGithub(names, branch);
  const signIn = (identity: string) => yamlLines(cloud.signIn(identity, names));
  const installs = cloud.tools.map((tool) => [
    `.github/actions/${tool}/action.yml`,
    `${TEMPLATES}/install-${tool}.yml`,
  ]);
  return {
    file: GITHUB_FILE,
    files: {
      [GITHUB_FILE]: `${TEMPLATES}/github.yml`,
      '.github/workflows/infra-drift.yml': `${TEMPLATES}/github-drift.yml`,
      ...(hasPreviews && {
        '.github/workflows/infra-previews.yml': `${TEMPLATES}/github-previews.yml`,
      }),
      '.github/actions/infra/action.yml': 'action.yml',
      ...Object.fromEntries(installs),
    },
    applyJob: `${TEMPLATES}/github-apply.yml`,
    trust: {
      issuer: issuer || GITHUB_ISSUER,
      idClaim: 'repository_id',
      runClaim: 'run_id',
      // A stranger can start other events, such as pull_request_target and issue_comment.
      planCondition: "assertion.event_name in ['pull_request', 'merge_group']",
      previewCondition: "assertion.event_name == 'pull_request'",
      applyCondition: [`assertion.ref == 'refs/heads/${branch}'`, "assertion.event_name == 'push'"].join(
        NEXT_CONDITION,
      ),
      watchCondition: [`assertion.ref == 'refs/heads/${branch}'`, "assertion.event_name == 'schedule'"].join(
        NEXT_CONDITION,
      ),
    },
    signIn,
    values: {
      ...guard.values,
      issuerWithoutSlash: issuer.replace(/\/+$/, '') || GITHUB_ISSUER,
      applyFlags: `${cloud.hasPreflight ? '--preflight ' : ''}--lock-timeout 30m`,
      signInVariables: [...yamlLines(cloud.variables(names)), ...guard.variables],
      installTools: cloud.tools.map((tool) => `- uses: ./.github/actions/${tool}`),
      planSignIn: signIn(PLANNER),
      watchSignIn: signIn(WATCHER),
    },
    settings: [
      `Protect the branch ${branch}, and require ${jobs.map((job) => `the check "plan (${job})"`).join(' and ')}. The nightly job runs only if it is the default branch.`,
      `Create ${environmentWords(approvals)} with required reviewers. In a private repository they need GitHub Enterprise; without them, the merge is the approval.`,
      ...guard.settings,
    ],
    settingsStep: `On GitHub, protect the branch ${branch}, and ${guard.step} The top of ${GITHUB_FILE} has the details.`,
    changedOnly: {
      settings: [
        EVERY_MERGE,
        'Give those jobs no concurrency group, which cancels a waiting job. Let a merge queue merge one pull request at a time.',
      ],
      step: [],
    },
    variable: `the repository's variable ${names.variable}`,
  };
}

/** The way in which other branches are kept from signing in as an applier or as the watcher. */
interface BranchGuard {
  readonly values: Values;
  /** Lines of the workflows' `env`. */
  readonly variables: readonly string[];
  readonly settings: readonly string[];
  /** Continues the sentence of the next step. */
  readonly step: string;
}

function guardByCloud({ bootstrapFile, approvals }: Names): BranchGuard {
  return {
    values: {
      settingsPage: 'docs/ci.md',
      planKeys: [],
      watchKeys: [],
      checkPermissions: 'contents: read, id-token: write',
      watchNote: "Only a scheduled run can sign in as this job's service account.",
    },
    variables: [],
    settings: [
      `For a private repository on GitHub Free, delete each condition on assertion.environment from ${bootstrapFile}. Everyone who can push, and every apply job, can then apply any environment.`,
    ],
    step: `create ${environmentWords(approvals)} with required reviewers.`,
  };
}

function guardByGithub({ bootstrapFile, approvals }: Names, branch: string): BranchGuard {
  const [planEnvironment, watchEnvironment] = [`infra-${PLANNER}`, `infra-${WATCHER}`];
  const guarded = [...approvals, watchEnvironment];
  const risk = 'or any branch can sign in as their service accounts';
  return {
    values: {
      settingsPage: 'docs/guides/yandex-pipeline.md',
      planEnvironment,
      watchEnvironment,
      planKeys: [`environment: ${planEnvironment}`],
      watchKeys: [`environment: ${watchEnvironment}`],
      // The jobs read the environments' rules.
      checkPermissions: 'actions: read, contents: read, id-token: write',
      watchNote: `A scheduled run signs in through the environment ${watchEnvironment}, which must admit no other branch.`,
    },
    variables: [
      '# The plan job and the nightly jobs fail while one of these environments is missing, or admits another branch.',
      ...yamlLines({ INFRA_GUARDED_ENVIRONMENTS: guarded.join(' '), INFRA_GUARDED_BRANCH: `"${branch}"` }),
    ],
    settings: [
      `Create ${watchEnvironment} without reviewers. GitHub creates ${planEnvironment}, which must admit every branch.`,
      `In ${guarded.join(', ')}, set "Deployment branches and tags" to "Selected branches and tags", with the branch ${branch} alone. Do so before you apply ${bootstrapFile}, ${risk}.`,
      "A private repository on GitHub Free has no such rule, and can't use this pipeline.",
    ],
    step: `create ${environmentWords(guarded)} with ${branch} as their only deployment branch. Do so first, ${risk}.`,
  };
}

function yamlLines(values: Texts): readonly string[] {
  return Object.entries(values).map(([key, value]) => `${key}: ${value}`);
}

function environmentWords(names: readonly string[]): string {
  return `the ${names.length === 1 ? 'environment' : 'environments'} ${names.join(', ')}`;
}

/** GitLab reads one file, so a repository that has other jobs must include ours. */
export function gitlabPipeline(
  { branch, issuer }: Answers,
  { bootstrapFile: bootstrap, approvals, variable }: Names,
  hasOtherJobs: boolean,
): Pipeline {
  const file = hasOtherJobs ? GITLAB_INCLUDE : GITLAB_FILE;
  return {
    file,
    files: { [file]: `${TEMPLATES}/gitlab.yml` },
    applyJob: `${TEMPLATES}/gitlab-apply.yml`,
    values: {},
    signIn: () => [],
    trust: {
      issuer: issuer || 'https://gitlab.com',
      idClaim: 'project_id',
      runClaim: 'job_id',
      // A merge train has this source too.
      planCondition: "assertion.pipeline_source == 'merge_request_event'",
      previewCondition: "assertion.pipeline_source == 'merge_request_event'",
      applyCondition: [
        "assertion.environment_protected == 'true'",
        `assertion.ref_path == 'refs/heads/${branch}'`,
        "assertion.ref_protected == 'true'",
        "assertion.pipeline_source == 'push'",
      ].join(NEXT_CONDITION),
      watchCondition: [
        `assertion.ref_path == 'refs/heads/${branch}'`,
        "assertion.ref_protected == 'true'",
        "assertion.pipeline_source == 'schedule'",
      ].join(NEXT_CONDITION),
    },
    settings: [
      ...(hasOtherJobs ? INCLUDE_SETTINGS : []),
      `Protect the branch ${branch} and ${environmentWords(approvals)}, turn "Pipelines must succeed" on, and add a nightly schedule for that branch.`,
      `The Free tier has no protected environments: there, delete each condition on assertion.environment_protected from ${bootstrap}.`,
      "Set the masked, unprotected variable GITLAB_TOKEN, for the environments infra-*, to a project access token (Reporter, api). On GitLab.com's Free tier, use a service account's token.",
      'Under Settings > CI/CD > Variables, set "Minimum role to use pipeline variables" to "No one allowed". Otherwise whoever starts a job can change what it runs, so the apply and nightly jobs refuse to start.',
      'Then set the masked, protected variable GITLAB_SETTINGS_TOKEN, for the environment infra-settings alone, to an access token (Maintainer, read_api). GitLab shows that setting to no lower role.',
      'Turn ci_allow_fork_pipelines_to_run_in_parent_project off.',
    ],
    settingsStep: `${hasOtherJobs ? INCLUDE_STEP : ''}On GitLab, protect the branch ${branch}, and make the settings that the top of ${file} lists. Above all, set "Minimum role to use pipeline variables" to "No one allowed".`,
    changedOnly: {
      settings: [
        'Under Settings > CI/CD > General pipelines, turn "Prevent outdated deployment jobs" off. Otherwise an older merge is never applied once a newer one is.',
        EVERY_MERGE,
      ],
      step: ['Turn "Prevent outdated deployment jobs" off.'],
    },
    variable: `the variable ${variable}, with "Protect variable" off,`,
  };
}
