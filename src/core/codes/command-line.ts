import { type CodeEntry, entry, warn } from './entry.ts';

export const COMMAND_LINE = {
  FLAG_UNUSED: warn(
    'A flag has no effect',
    'The verb, the playbook or the stored plan does not use this flag, or a later flag replaces it. The run goes on without it.',
  ),
  LISTENER_FAILED: warn(
    'The listener of events failed',
    'The `onEvent` that a program gave to the library threw an error. The run went on, so that no write is left without its record. To stop a run, abort its `signal`.',
  ),
  STACK_NOT_NAMED: entry(
    'usage',
    'The stack is not named in infra.yaml',
    'Where infra.yaml has `stacks`, `--stack` must match one of its names or patterns, or be a stack of the event log. A typo would otherwise start a new stack.',
  ),
  STEP_IN_OTHER_STACK: entry(
    'usage',
    'A step is in another stack than the run',
    'Where infra.yaml has `stacks`, a run stays inside its `--stack`, so that a preview never writes prod. The step, or its `defaults`, has a `stack` of its own.',
  ),
  USAGE: entry(
    'usage',
    'The command line is not valid',
    'A flag, an argument or their combination is not accepted. `--help` lists the valid ones.',
  ),
  CONFIG_INVALID: entry(
    'usage',
    'The configuration is not valid',
    "infra.yaml or config.yaml has an invalid key or value. Credentials can't be set in infra.yaml, because anyone may have written it. Set them in your own config.yaml, by flag or in the environment.",
  ),
  CONFIG_UNUSED: warn(
    'An infra.yaml is not used',
    'A run uses one infra.yaml: the nearest to its playbook. The policies, guard and settings of any other do not hold. The run goes on without them.',
  ),
  FILE_UNREADABLE: entry(
    'usage',
    'A file could not be read',
    'The file is missing, is a folder, may not be read, is not UTF-8 or UTF-16 text, or is too large.',
  ),
  LOG_READ_ONLY: entry(
    'usage',
    'The event log can only be read',
    'This command records facts, so it needs a writable log. Pass a file of JSON lines, or a gs://, s3:// or postgres:// URL, to --eventlog.',
  ),
  FORGE_REFUSED: entry(
    'auth',
    "The forge refused the job's token",
    'GitHub or GitLab did not accept the token, or the token may not read or write comments or issues.',
  ),
  FORGE_FAILED: entry(
    'provider',
    'A request to the forge failed',
    'GitHub or GitLab gave no usable answer, or its rate limit is reached. The hint says whether to run the job again.',
  ),
  NOT_RECORDED: entry(
    'usage',
    'The recording lacks an answer',
    'Under `--replay`, the plan made a read that the recorded plan did not make. Its playbook, flags or version of infra differ.',
  ),
} as const satisfies Record<string, CodeEntry>;
