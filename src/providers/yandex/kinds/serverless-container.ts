import * as z from 'zod/mini';
import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import type { InputProblem } from '../../../core/steps/action-spec.ts';
import { listAt, mapAt, type ValueObject } from '../../../core/values/value.ts';
import { runsAs } from '../../kit/access-widening.ts';
import { numberField, problem, textField } from '../../kit/inputs.ts';
import { stepDiagnostic } from '../../kit/linking.ts';
import { DESCRIPTION, defineKind } from '../define-kind.ts';
import type { PlannedUpdate, Update } from '../inputs/change-modes.ts';
import { matches } from '../inputs/formats.ts';
import { LOG_DANGERS } from '../inputs/log-options.ts';
import { longName } from '../inputs/names.ts';
import {
  deploymentsOf,
  LASTING_SECRETS,
  RUNTIME_DEFAULTS,
  runtimeFields,
  runtimeFlags,
  runtimeRow,
  runtimeValues,
  USED_BY_DEPLOYMENTS,
  variables,
  wordsField,
} from '../inputs/serverless.ts';
import { lostByDeployment, otherSettingFlags, otherSettingsOf } from '../inputs/undeclared-deploy-settings.ts';
import type { LinkedStep, Words } from '../kind-types.ts';
import type { Live } from '../live-resource.ts';
import { listArgument } from '../yc/flag-values.ts';
import { base, freeText, int, listOf, statusOf, word } from '../yc/response-schemas.ts';
import { network } from './network.ts';
import { serviceAccount } from './service-account.ts';

const REVISIONS = ['serverless', 'container', 'revision'];
const DEFAULTS = { ...RUNTIME_DEFAULTS, cores: 1, core_fraction: 100, min_instances: 0, command: [], args: [] };
/** The memory that each core needs, for more than one core. */
const MIB_PER_CORE = 2048;
const RUNTIME_VARIABLES = ['PORT', 'REQUEST_PATH'];

const imageRule = matches(
  /^[a-z0-9][\w./:@-]{2,511}$/,
  '%s is not an image; expected one such as registry.yandexcloud.net/<registry>/app:1.',
  /[\w./:@-]/,
);

const revisionRows = z.array(
  z.looseObject({
    ...runtimeRow,
    image: z.looseObject({
      image_url: z.string(),
      image_digest: freeText,
      environment: variables,
      command: z.optional(z.object({ command: listOf(z.string()) })),
      args: z.optional(z.object({ args: listOf(z.string()) })),
    }),
    resources: z.object({ memory: int, cores: z._default(int, 1), core_fraction: z._default(int, 100) }),
    provision_policy: z.optional(z.object({ min_instances: z._default(int, 0) })),
  }),
);

/** A container with its active revision. A revision can't be changed, so any difference deploys a new one. */
export const serverlessContainer = defineKind({
  kind: 'serverless_container',
  service: 'serverless',
  noun: 'container',
  plural: 'containers',
  data: 'none',
  roles: { read: 'serverless-containers.viewer', prefixes: ['serverless-containers'] },
  dangers: { ...LOG_DANGERS, service_account_id: runsAs },
  fields: [
    DESCRIPTION,
    { input: textField('image', { required: true, rule: imageRule }), change: 'deploy' },
    { input: numberField('cores', { min: 1, max: 4 }), change: 'deploy' },
    { input: numberField('core_fraction', { min: 5, max: 100, step: 5 }), change: 'deploy' },
    { input: numberField('min_instances', { min: 0, max: 100 }), change: 'deploy' },
    wordsField('command'),
    wordsField('args'),
    ...runtimeFields(serviceAccount, network),
  ],
  naming: { rule: longName },
  input: { hasWideLabels: true, defaults: () => DEFAULTS, check: checkCores },
  results: { outputs: ['url'], examples: ({ id }) => ({ url: `https://${id}.containers.yandexcloud.net/` }) },
  links: { check: (containers) => containers.flatMap(overriddenVariables) },
  uses: {
    noUse: { container_id: 'own' },
    further: USED_BY_DEPLOYMENTS,
    imageFrom: ['container_registry', 'registry'],
  },
  requests: { isSlow: true },
  update: {
    commands: ({ update, changes, ...change }) => (changes('deploy') ? [...update, deploy(change)] : update),
    notes: deploymentNotes,
  },
  traits: { isOpenedByGrant: true, lastingUses: LASTING_SECRETS, deploys: { variables: ['environment'] } },
  row: z.object({ ...base, status: z.optional(word), url: freeText }),
  live: ({ description, status, url }) => ({
    status: statusOf(status, ['CREATING', 'ACTIVE', 'DELETING', 'ERROR']),
    outputs: { url },
    fields: { description },
  }),
  details: { words: (containerId) => [...REVISIONS, 'list', '--container-id', containerId], read: activeRevision },
});

function checkCores({ cores, memory_mib: memory = DEFAULTS.memory_mib }: ValueObject): readonly InputProblem[] {
  if (typeof cores !== 'number' || typeof memory !== 'number' || cores === 1 || memory >= cores * MIB_PER_CORE)
    return [];
  return [problem(['cores'], `${cores} cores need a memory_mib of at least ${cores * MIB_PER_CORE}.`)];
}

function overriddenVariables({ step, values }: LinkedStep): readonly Diagnostic[] {
  return RUNTIME_VARIABLES.filter((name) => name in mapAt(values, 'environment')).map((name) => {
    const detail = `The cloud sets the variable ${name} itself, and no revision can override it.`;
    return stepDiagnostic(step, problem(['environment', name], detail, 'KEY_IGNORED', 'Remove the variable.'));
  });
}

function deploymentNotes({ live: { otherSettings }, desired, changes }: PlannedUpdate): readonly Diagnostic[] {
  if (!changes('deploy')) return [];
  if (!otherSettings?.['task_mode'] || !(Number(desired['concurrency']) > 1)) return lostByDeployment(otherSettings);
  const detail = 'The live container runs in the task mode, which takes one request at a time.';
  return [diagnostic('UNSUPPORTED', detail, { hint: 'concurrency: 1' })];
}

function deploy({ id: containerId, desired, otherSettings }: Pick<Update, 'id' | 'desired' | 'otherSettings'>): Words {
  const listed = (key: string) =>
    listAt(desired, key).length === 0 ? [] : [`--${key}=${listArgument(listAt(desired, key))}`];
  return [
    ...[...REVISIONS, 'deploy', '--container-id', containerId, '--image', String(desired['image'])],
    ...['--cores', String(desired['cores']), '--core-fraction', String(desired['core_fraction'])],
    ...['--min-instances', String(desired['min_instances'])],
    ...listed('command'),
    ...listed('args'),
    ...runtimeFlags(desired),
    ...otherSettingFlags(desired, otherSettings),
  ];
}

function activeRevision(rows: unknown, folderId: string): Partial<Live> | null {
  const { data } = revisionRows.safeParse(rows);
  const [active, ...more] = data?.filter(({ status }) => status === 'ACTIVE') ?? [];
  if (data === undefined || more.length > 0) return null;
  const deployed = deploymentsOf(serverlessContainer.uses, rows, data, active);
  if (active === undefined) return deployed;
  const { image, resources } = active;
  const fields = {
    ...runtimeValues(active, resources.memory, image.environment, folderId),
    image: image.image_url,
    cores: resources.cores,
    core_fraction: resources.core_fraction,
    min_instances: active.provision_policy?.min_instances ?? 0,
    command: image.command?.command ?? [],
    args: image.args?.args ?? [],
  };
  return { ...deployed, fields, codeId: image.image_digest, otherSettings: otherSettingsOf(active, folderId) };
}
