import { type CodeEntry, entry, warn } from './entry.ts';

export const COMMAND_LINE = {
  FLAG_UNUSED: warn(
    'A flag has no effect',
    'The flag changes nothing in this run. Either this command, playbook or stored plan has no use for it, or you gave the same flag again later on the line.',
  ),
  LISTENER_FAILED: warn(
    'The listener of events failed',
    "The library's `onEvent` function threw an error, and the run went on. To stop a run, abort its `signal`.",
  ),
  STACK_NOT_NAMED: entry(
    'usage',
    'The stack is not named in infra.yaml',
    'The name that you passed to `--stack` matches no name or pattern under `stacks` in infra.yaml, and no stack in the event log. infra refuses, so that a typo does not start a new stack.',
  ),
  STEP_IN_OTHER_STACK: entry(
    'usage',
    'A step is in another stack than the run',
    'You passed one stack with `--stack`, but the step or its `defaults` names a different one. infra refuses this, so that a preview can never write to prod. If infra.yaml lists no `stacks`, it refuses this only for an `infra/v1` playbook: a plan that has no step in your stack and would change or delete a resource, and a `destroy` that selects no steps.',
  ),
  USAGE: entry(
    'usage',
    'The command line is not valid',
    'The command does not accept a flag, an argument or their combination.',
  ),
  CONFIG_INVALID: entry(
    'usage',
    'The configuration is not valid',
    'infra.yaml or ~/.config/infra/config.yaml has an invalid key or value. Credentials are valid only in config.yaml, because anybody who can edit the repository can edit infra.yaml.',
  ),
  OTHER_RELEASE: entry(
    'usage',
    'This repository needs another release of infra',
    'The version of this `infra` is outside the range in `requires` of infra.yaml.',
  ),
  CONFIG_UNUSED: warn(
    'An infra.yaml is not used',
    "There is an infra.yaml that you may have meant, but its policies, guard and settings do not apply to this run. infra uses only the file nearest to the playbook, and looks in parent folders only inside a git repository. `plan`, `apply`, `destroy` and `exec` refuse to skip policies or a guard, unless a nearer file takes their place. In a pipeline, this also warns that a stack's move to another environment takes effect only after the merge.",
  ),
  STACK_UNLISTED: warn(
    'The default stack is not listed',
    "`stack` in infra.yaml names no entry of `stacks`. A command without `--stack` then plans a stack of that name, without any entry's variables or guard.",
  ),
  WORKLOAD_OF_OTHER_STACK: warn(
    "A file of variables is another stack's",
    'infra.yaml lists the file that you gave to `--workload` only for other stacks. The flag chooses no stack, so the run gives those values to its own stack. For a lasting stack, `plan` and `apply` of an `infra/v1` playbook refuse that with `MIX_UP`.',
  ),
  FILE_UNREADABLE: entry(
    'usage',
    'A file could not be read',
    'The file is missing, forbidden, too large, a folder, or not UTF-8 or UTF-16 text.',
  ),
  FILESET_UNREADABLE: entry(
    'usage',
    'A fileset could not be read',
    'A folder that the playbook names under `filesets` is missing, has no matching file, or is too large. Or a symbolic link in it leads outside the allowed folders, or a file changed during `apply`. An empty fileset is an error, so that a site which you forgot to build does not delete the uploaded files.',
  ),
  UPLOADS_IGNORED_FILE: entry(
    'usage',
    'A fileset would upload a file that git ignores',
    "A `.gitignore`, git's excludes or the folder's `.gcloudignore` name a file that the step would upload. Such a file is often a key, so the fileset must say whether to upload it. A folder that is ignored as a whole, such as a build's `dist`, needs no such key.",
  ),
  IGNORED_FILES: warn(
    'A fileset may take files that an ignore file names',
    "The fileset has a file that git ignores, and this run does not upload it: the cloud has it already, or the run can't tell. Or its `ignore_file` does not exist, and it has `missing_ignore_file: warn`. Or its folder has a `.gcloudignore` that infra can't read.",
  ),
  PATTERN_UNSUPPORTED: warn(
    'A pattern has syntax that infra does not support',
    'In `include` and `exclude`, only `*`, `?` and `**` are wildcards. Brackets match themselves, so `*.py[co]` does not match `a.pyc`. If such an `exclude` lets a file through, the fileset is refused. An `ignore_file` has the syntax of git, which lacks `./`, `{a,b}` and comments after a pattern.',
  ),
  LOG_READ_ONLY: entry(
    'usage',
    'The event log can only be read',
    'This command writes to the event log, but infra can only read the log that you gave it. It can write to a file of JSON lines, or to a gs://, s3:// or postgres:// URL.',
  ),
  FORGE_REFUSED: entry(
    'auth',
    "GitHub or GitLab refused the job's token",
    "The CI job's token is invalid or expired, or it lacks a permission.",
  ),
  FORGE_FAILED: entry(
    'provider',
    'A request to GitHub or GitLab failed',
    'GitHub or GitLab gave no usable response, or the job has reached their rate limit.',
  ),
  ENVIRONMENT_OPEN: entry(
    'refused',
    'Another branch could sign in as the pipeline',
    "A GitHub environment of `INFRA_GUARDED_ENVIRONMENTS` is missing, or is not limited to your protected branch. Yandex Cloud can't check a job's branch, so whoever can push one could act as that environment's service account.",
  ),
  ENVIRONMENT_UNCHECKED: warn(
    "The job can't read the rules of a GitHub environment",
    'GitHub did not tell which branches may use an environment of `INFRA_GUARDED_ENVIRONMENTS`. The job goes on without that check.',
  ),
  NOT_RECORDED: entry(
    'usage',
    'The recording lacks a response',
    '`--replay` plans from the cloud responses that `--record` saved, and this plan needs one that was not saved. The playbook, the flags or the version of infra differ from those of the recorded plan.',
  ),
  DOCS_UNAVAILABLE: warn(
    "Google's descriptions of fields could not be downloaded",
    "`--docs` needs each API's public discovery document. The command has printed everything else.",
  ),
} as const satisfies Record<string, CodeEntry>;
