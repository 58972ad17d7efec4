import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const GO = 'mmv1/third_party/terraform/services/sql/resource_sql_user';

/** A checkout with one resource in YAML and one in Go. Both are made up. */
const CHECKOUT = {
  'mmv1/products/pubsub/product.yaml': {
    name: 'Pubsub',
    versions: [{ base_url: 'https://pubsub.googleapis.com/v1/' }],
  },
  'mmv1/products/pubsub/Topic.yaml': {
    name: 'Topic',
    base_url: 'projects/{{project}}/topics',
    mutex: 'topics/{{project}}',
    properties: [
      { name: 'key', api_name: 'kmsKeyName', immutable: true, sensitive: true },
      { name: 'labels', update_url: 'projects/{{project}}/topics/{{name}}:relabel', update_verb: 'POST' },
      { name: 'schemaSettings', ignore_read: true, properties: [{ name: 'encoding' }] },
      { name: 'state' },
      { name: 'notInTheApi', immutable: true },
    ],
  },
  [`${GO}_meta.yaml`]: {
    resource: 'google_sql_user',
    fields: [{ api_field: 'host' }, { field: 'policy.tries', api_field: 'passwordPolicy.allowedFailedAttempts' }],
  },
  [`${GO}.go`]: [
    'func ResourceUser() *schema.Resource {',
    '  return &schema.Resource{Schema: map[string]*schema.Schema{',
    '    "host": {Optional: true, ForceNew: true, Description: `not a block: {`},',
    '    "policy": policySchema(),',
    '  }}',
    '}',
    'func policySchema() *schema.Schema {',
    '  return &schema.Schema{ForceNew: true, Elem: &schema.Resource{Schema: map[string]*schema.Schema{',
    '    "tries": {Optional: true},',
    '  }}}',
    '}',
  ].join('\n'),
};

it('takes paths and flags from YAML and Go, for the fields that the API tables have', { timeout: 120_000 }, () => {
  const [checkout, out] = [temporaryFolder(), temporaryFolder()];
  for (const [path, content] of Object.entries(CHECKOUT)) {
    mkdirSync(dirname(join(checkout, path)), { recursive: true });
    writeFileSync(join(checkout, path), typeof content === 'string' ? content : JSON.stringify(content, null, 1));
  }
  const script = ['scripts/tables/provider-facts/refresh.mjs', checkout, '--out', out];
  const printed = execFileSync(process.execPath, script, { encoding: 'utf8' });
  const factsOf = (service: string) => JSON.parse(readFileSync(join(out, `${service}.json`), 'utf8'));

  expect(printed).toContain('+ pubsub v1 projects/*/topics/* immutable kmsKeyName\n');
  expect(factsOf('pubsub')).toEqual({
    sensitive: ['Topic.kmsKeyName'],
    collections: {
      'v1 projects/*/topics/*': {
        from: ['pubsub/Topic'],
        immutable: ['kmsKeyName'],
        updatable: ['labels', 'schemaSettings.encoding'],
        notReturned: ['schemaSettings'],
        input: ['state'],
        methods: { labels: { verb: 'POST', suffix: ':relabel' } },
        lock: { per: 'projects' },
      },
    },
  });
  expect(factsOf('sqladmin').collections['v1 projects/*/instances/*/users/*']).toEqual({
    from: ['sql/resource_sql_user.go'],
    immutable: ['host'],
    updatable: ['passwordPolicy.allowedFailedAttempts'],
  });
});
