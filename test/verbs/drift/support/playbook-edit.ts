import { isMap, parseDocument, visit, type YAMLMap } from 'yaml';
import { type JsonObject, objectOf } from '../../../../src/core/values/value.ts';
import { UNFOLDED } from '../../../support/cloud/playbooks.ts';

const LABELS = { labels: { edited: 'yes' } };
const DESCRIBED = { description: 'Edited' };

/** New inputs, by the end of a step's action or module. The first that fits counts. */
const EDITS: readonly (readonly [RegExp, JsonObject])[] = [
  [/projects\.ensure$|^infra\/project$/, { ...LABELS, display_name: 'Edited' }],
  [/^infra\/postgres$/, { tier: 'db-custom-2-7680', flags: { max_connections: '200' } }],
  [/^infra\/run-service$/, { max_instances: 7, env: { EDITED: 'yes' } }],
  [/^infra\/yandex-postgres$/, { disk_gib: 40 }],
  [/^infra\/yandex-container$/, { memory_mib: 1024, env: { EDITED: 'yes' } }],
  [/^yandex\.storage\./, { ...LABELS, max_size_gib: 5 }],
  [/^yandex\.(?!dns\.record_set|iam\.(grant|access_key))/, { ...LABELS, ...DESCRIBED }],
  [/\.(storage\.buckets|secrets|run\.services)\.ensure$/, LABELS],
  [
    /\.(buckets|servicePerimeters|accessLevels|firewalls|backendServices|urlMaps|routers|managedZones|serviceAccounts|roles|sinks|workloadIdentityPools|providers|tagKeys|tagValues|customConstraints|notificationChannels)\.ensure$/,
    DESCRIBED,
  ],
  [/\.subnetworks\.ensure$/, { logConfig: { enable: true } }],
  [/\.nats\.ensure$/, { minPortsPerVm: 128 }],
  [/\.rrsets\.ensure$/, { ttl: 77 }],
  [/\.(alertPolicies)\.ensure$/, { userLabels: { edited: 'yes' } }],
  [/\.clusters\.ensure$/, { resourceLabels: { edited: 'yes' } }],
];

/** Edits most steps, in fields that an update can change. */
export function withEditedSteps(text: string): string {
  const playbook = parseDocument(text);
  const edit = (step: YAMLMap) => {
    const [, values] = EDITS.find(([pattern]) => pattern.test(String(step.get('action') ?? step.get('use')))) ?? [];
    const input = step.get('input') ?? step.get('with');
    if (!isMap(input)) return;
    for (const [key, value] of Object.entries(objectOf(values))) input.set(key, playbook.createNode(value));
  };
  visit(playbook, { Map: (_, map) => edit(map) });
  return playbook.toString(UNFOLDED);
}
