// The fixed values of the JSON documents. They are apart from the schemas, which only `infra schema` loads.

/** The version of the JSON output's format. The documents' keys are snake_case because they are printed as they are. */
export const FORMAT_VERSION = '1.0';

export const CHANGES = [
  'create',
  'update',
  'move',
  'undelete',
  'replace',
  'delete',
  'adopt',
  'none',
  'read',
  'blocked',
  'unknown',
  'skipped',
] as const;

/** The keys of a plan's summary, in the order in which they are printed. */
export const SUMMARY_KEYS = CHANGES.flatMap<(typeof CHANGES)[number] | 'held'>((change) =>
  change === 'blocked' ? ['held', change] : [change],
);

export const OUTCOMES = [
  'changed',
  'noop',
  'deleted',
  'absent',
  'adopted',
  'read',
  'held',
  'blocked',
  'failed',
  'uncertain',
  'pending',
  'refused',
  'rolled_back',
  'skipped',
] as const;

export const VERDICTS = ['in_sync', 'missing', 'modified', 'untracked', 'not_managed', 'unchecked'] as const;

export const OUTPUT_CHANGES = ['publish', 'update', 'withdraw'] as const;

/** The verdicts on a changed undeclared field. Only `drift` counts without `--strict`. */
export const FIELD_VERDICTS = ['drift', 'harmless', 'unsure'] as const;

export const AUTHOR_TOOLS = ['console', 'gcloud', 'Terraform', 'Google', 'infra'] as const;
