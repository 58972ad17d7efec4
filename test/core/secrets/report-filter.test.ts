import { expect, test } from 'vitest';
import { reportFilter } from '../../../src/core/secrets/report-filter.ts';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { googleCatalogue } from '../../../src/providers/google/catalogue.ts';
import { ALL_KINDS } from '../../../src/providers/yandex/actions.ts';
import { yandexCatalogue } from '../../../src/providers/yandex/catalogue.ts';

const TOKEN = 'Canary7Zq2';
const filterOf = (kind: string) => reportFilter(kind.includes('_') ? yandexCatalogue : googleCatalogue, kind);

test.each([
  ['compute.firewalls', 'sourceRanges', '0.0.0.0/0'],
  ['compute.firewalls', 'network', 'https://www.googleapis.com/compute/v1/projects/acme/global/networks/main'],
  ['compute.firewalls', 'description', 'Lets "the office" in'],
  ['compute.instances', 'serviceAccounts[0].scopes', 'https://www.googleapis.com/auth/cloud-platform'],
  ['run.services', 'template.containers[app].image', 'gcr.io/acme/web:1'],
  ['run.services', 'template.containers[app].env[MODE].value', 'debug'],
  ['run.services', 'template.containers[app].env[0].name', 'PAYMENTS_V2_ENDPOINT'],
  ['run.services', 'template.containers[app].args', '--port=8080'],
  ['run.services', 'labels.app.acme.example/release', 'R2026-01'],
  ['sqladmin.instances', 'settings.tier', 'db-custom-1-3840'],
  ['cloudscheduler.jobs', 'schedule', '0 2 * * *'],
  ['compute.autoscalers', 'autoscalingPolicy.scalingSchedules.day.schedule', '0 8 * * *'],
  ['spanner.instances.databases.backupSchedules', 'spec.cronSpec.text', '0 2 * * *'],
  ['privilegedaccessmanager.entitlements', 'privilegedAccess.gcpIamAccess.roleBindings.conditionExpression', 'a == 1'],
  ['binding', 'role', 'roles/storage.objectViewer'],
  ['logging.sinks', 'filter', 'severity >= ERROR'],
  ['binding', 'member', 'deleted:user:ann@acme.example?uid=1'],
  ['binding', 'condition.expression', 'resource.name == "x"'],
  ['serverless_trigger', 'cron_expression', '0 3 ? * * *'],
  ['serverless_function', 'entrypoint', 'index.handler'],
  ['storage_bucket', 'policy.Statement.Action', 's3:GetObject'],
  ['storage_bucket', 'policy.Statement.Condition.IpAddress.aws:SourceIp', '0.0.0.0/0'],
  ['logging.metrics', 'metricDescriptor.labels[mass].description', 'The mass in kg'],
  ['run.services', 'template.containers[app].resources.limits.memory', '512Mi'],
  ['run.services', 'template.containers[app].resources.limits.cpu', '1000m'],
  ['run.services', 'template.containers[app].env[TIMEOUT].value', '1h30m'],
  ['run.services', 'template.containers[app].env[DB_HOST].value', '10.20.0.3:5432'],
  ['run.services', 'template.containers[app].args', '--grace=30s'],
  ['serverless_function', 'environment.TRUSTED', '2001:db8::/32'],
  ['serverless_function', 'environment.DEBUG', 'True'],
  ['monitoring.alertPolicies', 'conditions[cpu].conditionThreshold.filter', 'resource.type = "gce_instance"'],
  ['monitoring.uptimeCheckConfigs', 'httpCheck.path', '/v1/orders/{id}/health'],
  ['compute.urlMaps', 'pathMatchers.pathRules.paths', '/static/*'],
  ['cloudresourcemanager.tagBindings', 'parent', '//cloudresourcemanager.googleapis.com/projects/470011223344'],
])('%s shows the setting %s', (kind, path, text) => {
  expect(filterOf(kind).value(text, path)).toBe(text);
});

test.each([
  ['run.services', 'annotations.description', TOKEN, REDACTED],
  ['run.services', 'fieldOfNextYear.displayName', TOKEN, REDACTED],
  ['run.services', 'template.containers.args', `--upstream=${TOKEN}`, `--upstream=${REDACTED}`],
  ['monitoring.uptimeCheckConfigs', 'httpCheck.path', `/status/${TOKEN}`, REDACTED],
  ['monitoring.uptimeCheckConfigs', 'httpCheck.path', `status/${TOKEN}`, REDACTED],
  ['cloudscheduler.jobs', 'appEngineHttpTarget.relativeUri', `/run/${TOKEN}`, REDACTED],
  ['serverless_trigger', 'container_path', `/${TOKEN}`, REDACTED],
  ['run.services', 'template.containers[app].env[DB_PASSWORD].value', '4711m', REDACTED],
  ['serverless_function', 'environment.API_KEY', '10.0.0.1', REDACTED],
  ['run.services', 'template.containers.args', '--db-password=30s', `--db-password=${REDACTED}`],
  ['run.services', 'template.containers[app].env[PIN].value', '47110815', REDACTED],
  ['monitoring.alertPolicies', 'conditions.conditionPrometheusQueryLanguage.query', 'up == 0', REDACTED],
  ['monitoring.alertPolicies', 'documentation.subject', `Log in with ${TOKEN}`, REDACTED],
  ['run.services', 'client', 'two words', REDACTED],
  ['cloudfunctions.functions', 'serviceConfig.environmentVariables.labels', TOKEN, REDACTED],
  [
    'cloudscheduler.jobs',
    'httpTarget.uri',
    `https://a:b@acme.example:8443/${TOKEN}`,
    `https://acme.example:8443/${REDACTED}`,
  ],
  [
    'cloudscheduler.jobs',
    'httpTarget.uri',
    `https://fcm.googleapis.com/send/${TOKEN}`,
    `https://fcm.googleapis.com/${REDACTED}`,
  ],
  ['compute.projects.metadata', 'value', TOKEN, REDACTED],
  ['compute.routers', 'md5AuthenticationKeys.key', TOKEN, REDACTED],
  ['compute.vpnTunnels', 'sharedSecretHash', TOKEN, REDACTED],
  ['kubernetes_node_group', 'other_ssh_keys', '#0123abcd', REDACTED],
  ['serverless_function', 'environment.name', TOKEN, REDACTED],
  ['storage_bucket', 'policy.Statement.Condition.StringEquals.aws:Referer', TOKEN, REDACTED],
  ['serverless_function', 'labels.infra-spec', '0123abcd'.repeat(5), REDACTED],
])('%s hides the free text in %s', (kind, path, text, shown) => {
  expect(filterOf(kind).value(text, path)).toBe(shown);
});

test('an element with brackets in its name is filtered like any other', () => {
  const condition = 'conditions[CPU [MEAN]].conditionThreshold.comparison';
  expect(filterOf('monitoring.alertPolicies').value('COMPARISON_GT', condition)).toBe('COMPARISON_GT');
  const variable = (name: string) =>
    filterOf('run.services').value('4711m', `template.containers[app].env[${name}].value`);
  expect([variable('LIMITS[0]'), variable('DB_PASSWORD[0]')]).toEqual(['4711m', REDACTED]);
});

test("no free text of a Yandex kind shows a token, and no field of it shows a URL's query", () => {
  const free = /^serverless.* environment$| (variables|args|command|payload|spec|policy|metadata)$/;
  const tried = ALL_KINDS.flatMap(({ kind, fields, isMachine }) =>
    [...fields.map(({ input }) => input.key), ...(isMachine ? ['metadata'] : [])]
      .filter((path) => !/description|cron|^(role|subject|member)$/.test(path))
      .map((path) => ({ kind, path, text: free.test(`${kind} ${path}`) ? TOKEN : `https://acme.example/?v=${TOKEN}` })),
  );
  const shown = tried.filter(({ kind, path, text }) =>
    JSON.stringify(reportFilter(yandexCatalogue, kind).value([text, { mailer: text }], path)).includes(TOKEN),
  );
  expect(tried.length).toBeGreaterThan(200);
  expect(shown).toEqual([]);
});

test('a sentence and a path lose the hidden texts, and keep those that a setting shows', () => {
  const filter = filterOf('serverless_api_gateway');
  const spec = { paths: { [`/${TOKEN}`]: { text: 'one\nexport A="x7Yz"' }, '/v1/{id}': { text: 'shop2' } } };
  expect(filter.value({ name: 'shop2', spec })).toEqual({
    name: 'shop2',
    spec: { paths: { [REDACTED]: { text: REDACTED }, '/v1/{id}': { text: REDACTED } } },
  });
  expect(filter.path(`spec.paths./${TOKEN}.text`)).toBe(`spec.paths.${REDACTED}.text`);
  expect(filter.sentence('shop2 failed at export A="x7Yz", and loses "#0123abcd"')).toBe(
    `shop2 failed at ${REDACTED}, and loses ${REDACTED}`,
  );
});

test("a sentence keeps a setting of which a variable has a part, and loses a script's single token", () => {
  const filter = filterOf('run.services');
  const serviceAccount = 'web@shop-4711.iam.gserviceaccount.com';
  const container = { env: [{ name: 'PROJECT', value: 'shop-4711' }], args: [`login -u app:${TOKEN} && serve`] };
  filter.value({ template: { serviceAccount, containers: [container] } });
  expect(filter.sentence(`${serviceAccount} failed: no login for '${TOKEN}'`)).toBe(
    `${serviceAccount} failed: no login for '${REDACTED}'`,
  );
});

test('a setting with an equals sign is hidden, since it may be a list of credentials', () => {
  expect(filterOf('run.services').value(`user=acme;pw=${TOKEN}`, 'client')).toBe(REDACTED);
});

test.each([
  [googleCatalogue, 'dns.managedZones.rrsets', 'rrdatas', (type: string) => ({ name: `rrsets/acme.example./${type}` })],
  [yandexCatalogue, 'dns_record_set', 'data', (type: string) => ({ type })],
])('a DNS record is shown, unless it is of type TXT (%#)', (catalogue, kind, path, recordOf) => {
  const shown = (type: string, text: string) => reportFilter(catalogue, kind, recordOf(type)).value([text], path);
  expect(shown('MX', '10 mail.acme.example.')).toEqual(['10 mail.acme.example.']);
  expect(shown('TXT', TOKEN)).toEqual([REDACTED]);
  expect(shown('CAA', `0 iodef "https://acme.example/${TOKEN}"`)).toEqual([REDACTED]);
});

test("a variable's harmless value is hidden under a secret's name", () => {
  const env = ['DB_PASSWORD', 'TIMEOUT'].map((name) => ({ name, value: '30s' }));
  expect(filterOf('run.services').value(env, 'template.containers.env')).toMatchObject([
    { value: REDACTED },
    { value: '30s' },
  ]);
});
