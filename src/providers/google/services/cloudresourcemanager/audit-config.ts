import type { ChangeContext, Observation } from '../../../../core/steps/action-spec.ts';
import {
  display,
  displayObject,
  isKnown,
  type JsonObject,
  jsonEquals,
  listAt,
  objectOf,
  omit,
  textAt,
  type Value,
} from '../../../../core/values/value.ts';
import { exempts, protects } from '../../../kit/dangers.ts';
import { accepted, choiceField, listField, objectField, textField } from '../../../kit/inputs.ts';
import type { Target } from '../../../read-records.ts';
import { type ResourceDefinition, resultShape } from '../../definition/define-resource.ts';
import { displayPath, identityField, serviceNameFormat, treeField } from '../../definition/inputs.ts';
import { given, type Listed, mapSome, type Survey } from '../../definition/listing.ts';
import { linkResource, policyEntry, policyProject } from '../../definition/policy-entry.ts';
import { normalizeMember, removableMemberProblem } from '../../iam/members.ts';
import type { PolicyEdit } from '../../iam/policy.ts';
import { policyWrite, readPolicy } from '../../iam/requests.ts';
import { ABSENT, found } from '../../read-kit/observations.ts';
import type { ApiRequest } from '../../transport/client.ts';
import {
  EXEMPTIONS,
  EXEMPTS_ELSEWHERE,
  exemptionsIn,
  exemptionText,
  remainingExemptions,
  undeclaredExemptions,
  weakens,
  withoutExemptions,
} from './audit-exemptions.ts';

const URN = 'google:iam:auditConfigs:';

const resourceField = textField('resource', {
  required: true,
  normalize: (text) => text.replace('//cloudresourcemanager.googleapis.com/', ''),
  rule: (text) =>
    /^(?:(?:organizations|folders)\/\d+|projects\/[a-z0-9.:-]+|folders\/by-display-name\/.+)$/.test(text)
      ? null
      : `"${text}" must be organizations/<number>, folders/<number> or projects/<id>.`,
});

const serviceField = identityField('service', {
  format: (name) => (name === 'allServices' ? null : serviceNameFormat(name)),
});

const memberField = textField('exemptedMembers', { format: removableMemberProblem });
const LOG_FIELDS = [
  choiceField('logType', ['ADMIN_READ', 'DATA_READ', 'DATA_WRITE'], { required: true }),
  listField(memberField, { min: 0, max: 1500 }),
];
const logsField = listField(objectField('auditLogConfigs', LOG_FIELDS), { min: 1, max: 3, required: true }, (logs) =>
  accepted(isKnown(logs) ? canonical(logs) : logs),
);

/** The data access logs of one service: an entry of `auditConfigs` in an IAM policy. */
export const kind: ResourceDefinition = {
  dangers: {
    'auditLogConfigs.logType': ['ADMIN_READ', 'DATA_READ', 'DATA_WRITE'].map((type) => protects(type)),
    'auditLogConfigs.exemptedMembers': exempts,
    [EXEMPTIONS]: EXEMPTS_ELSEWHERE,
  },
  traits: { isElement: true },
  ...policyEntry('resourcemanager.<collection>', observe),
  type: 'auditConfigs',
  noun: 'audit configuration',
  notes:
    'The data access logs of one service, or of `allServices`, on an organisation, folder or project. The entries of other services stay.',
  words: { subject: 'of {service} on {resource}' },
  example: {
    resource: 'organizations/123456789012',
    service: 'allServices',
    auditLogConfigs: [
      { logType: 'ADMIN_READ' },
      { logType: 'DATA_READ', exemptedMembers: ['group:backup@acme.example'] },
    ],
  },
  fields: { resource: 'identity', service: 'identity', auditLogConfigs: 'mutable', [EXEMPTIONS]: 'mutable' },
  result: resultShape(['resource', 'service'], ['auditLogConfigs']),
  actions: [
    {
      name: 'iam.auditConfigs.ensure',
      kind: 'ensure',
      converge: 'ensure_audit_config',
      input: [resourceField, serviceField, logsField, treeField],
      reparse: (desired) => {
        const { value, problems } = logsField.read(desired['auditLogConfigs'] ?? null, ['auditLogConfigs']);
        return {
          desired: { ...desired, auditLogConfigs: value },
          problems: problems.filter(({ isFormat }) => !isFormat),
        };
      },
    },
    {
      name: 'iam.auditConfigs.delete',
      kind: 'delete',
      input: [resourceField, serviceField, { ...logsField, required: false }, treeField],
    },
  ],
  order: {
    stage: 'access',
    project: policyProject,
    references: (desired) => listAt(desired, 'auditLogConfigs').flatMap(exempted),
  },
  linkSteps: linkResource,
  placeKey: 'resource',
  urn: ({ resource, service }) =>
    typeof resource === 'string' && displayPath(resource) === null ? `${URN}${resource}/auditConfigs/${service}` : null,
  beforeProject: `${URN}projects/`,
  fromForeign: (urn, desired) => (urn.startsWith(URN) ? { urn, desired } : null),
  removal: (desired) => ({ input: omit(desired, ['auditLogConfigs']) }),
  listing: { name: 'iam.auditConfigs', list },
  requests,
  policyEdit,
};

function exempted(log: Value): readonly string[] {
  return listAt(objectOf(log), 'exemptedMembers').map((member) => normalizeMember(String(display(member))));
}

/** Log types and members are sets, and Google unites repeated entries. */
function canonical(logs: readonly Value[]): readonly JsonObject[] {
  const typeOf = (log: Value) => textAt(objectOf(log), 'logType');
  return [...new Set(logs.map(typeOf))].sort().map((logType) => {
    const exemptedMembers = [...new Set(logs.filter((log) => typeOf(log) === logType).flatMap(exempted))].sort();
    return exemptedMembers.length === 0 ? { logType } : { logType, exemptedMembers };
  });
}

function configsIn(policy: JsonObject): readonly JsonObject[] {
  return listAt(policy, 'auditConfigs').map(objectOf);
}

function logsOf(policy: JsonObject, service: string): readonly JsonObject[] {
  const configs = configsIn(policy).filter((config) => config['service'] === service);
  return canonical(configs.flatMap((config) => listAt(config, 'auditLogConfigs')));
}

function observe(policy: JsonObject, target: Pick<Target, 'declaration' | 'desired' | 'entries'>): Observation {
  const { desired, entries } = target;
  const [resource, service] = [textAt(desired, 'resource'), textAt(desired, 'service')];
  const own = { resource, service, auditLogConfigs: logsOf(policy, service) };
  if (own.auditLogConfigs.length === 0) return ABSENT;
  const actual =
    EXEMPTIONS in desired ? { ...own, [EXEMPTIONS]: remainingExemptions(policy, displayObject(desired)) } : own;
  const undeclared = undeclaredExemptions(
    policy,
    service,
    auditedServices(entries?.().map(displayObject) ?? [], resource),
  );
  return found(target, own, { actual, undeclared });
}

/** The services whose audit configuration on `resource` is among these desired values. */
export function auditedServices(entries: readonly JsonObject[], resource: string): readonly string[] {
  const own = entries.filter((entry) => 'auditLogConfigs' in entry && entry['resource'] === resource);
  return own.map((entry) => textAt(entry, 'service'));
}

/** The configurations with exemptions that no step owns, and that no owned one's baseline watches. */
export function unownedExemptions(policy: JsonObject, resource: string, owned: readonly string[]) {
  const isWatched = (service: string) => owned.some((one) => one === service || weakens(service, one));
  const unwatched = exemptionsIn(policy).filter(({ service }) => !isWatched(service));
  return [...Map.groupBy(unwatched, ({ service }) => service)].map(([service, own]) => ({
    urn: `${URN}${resource}/auditConfigs/${service}`,
    actual: { resource, service, auditLogConfigs: logsOf(policy, service) },
    texts: own.map(exemptionText),
  }));
}

/** The plan shows only our entry. The writer sends the whole policy. */
function requests({ change, desired }: ChangeContext): readonly ApiRequest[] {
  const { resource, [EXEMPTIONS]: removed, ...config } = displayObject(desired);
  const others = Object.keys(objectOf(removed)).map((key) => `(as read, without the exemption ${key})`);
  const auditConfigs = change === 'delete' ? `(as read, without ${config['service']})` : [config, ...others];
  return [policyWrite(String(resource), { auditConfigs }, ['auditConfigs'])];
}

function policyEdit({ change, declaration, desired }: ChangeContext): PolicyEdit {
  const service = textAt(desired, 'service');
  const auditLogConfigs = change === 'delete' ? [] : canonical(listAt(desired, 'auditLogConfigs'));
  const shown = displayObject(desired);
  const ours = change === 'delete' ? [] : [{ service, auditLogConfigs }];
  const othersIn = (policy: JsonObject) => configsIn(policy).filter((config) => config['service'] !== service);
  return {
    field: 'auditConfigs',
    apply: (policy) => ({
      ...policy,
      auditConfigs: [...othersIn(policy).map((config) => withoutExemptions(config, shown)), ...ours],
    }),
    isDone: (policy) =>
      jsonEquals(logsOf(policy, service), auditLogConfigs) &&
      !Object.values(remainingExemptions(policy, shown)).some(Boolean),
    observe: (policy) => observe(policy, { declaration, desired }),
    result: omit(shown, [EXEMPTIONS]),
    undeclaredIn: (policy) => undeclaredExemptions(policy, service),
  };
}

async function list({ containers, reads }: Survey): Promise<Listed> {
  const byContainer = await mapSome(containers, async (resource) => {
    const policy = given(await readPolicy(resource, reads), `The policy of ${resource}`);
    const services = new Set(configsIn(policy).map((config) => textAt(config, 'service')));
    return [...services].map((service) => ({ resource, service, auditLogConfigs: logsOf(policy, service) }));
  });
  const resources = byContainer
    .flat()
    .map((input) => ({ id: `${input.resource}/auditConfigs/${input.service}`, name: input.service, input }));
  const steps = resources.map(({ id, name, input }) => ({
    key: id,
    names: [`audit ${name}`, `audit ${input.resource} ${name}`],
    home: input.resource,
    action: 'google.iam.auditConfigs.ensure',
    input,
    droppable: [],
  }));
  return { resources, steps };
}
