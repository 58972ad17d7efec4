import { describe, expect, it } from 'vitest';
import { error, load, playbook, projectStep, steps } from '../support.ts';

describe('auth', () => {
  const auth = (written: string) => playbook(projectStep('{}', 'p', `, auth: ${written}`), '{ cred: admin }');

  it("is read with its scopes and its credential's name", async () => {
    const [step] = await steps(auth('{ type: gcp_adc, credential: "{{ workload.cred }}", scopes: [a, b] }'));
    expect(step?.auth).toEqual({
      type: 'gcp_adc',
      credential: 'admin',
      scopes: ['a', 'b'],
      token: null,
      tokenEnv: null,
    });
    const [bearer] = await steps(auth('{ type: bearer, token_env: INFRA_TEST_TOKEN }'));
    expect(bearer?.auth?.tokenEnv).toBe('INFRA_TEST_TOKEN');
  });

  it.each(['gcp_org_admin', '"{{ workload.cred }}"', '{ credential: gcp_org_admin }'])(
    'that only names a credential has the default type: %s',
    async (written) => {
      const [step] = await steps(auth(written));
      expect(step?.auth).toMatchObject({ type: 'gcp_adc', credential: expect.stringMatching(/admin$/) });
    },
  );

  it('with a token in it warns', async () => {
    const { playbook: loaded, diagnostics } = await load(auth('{ type: bearer, token: fake }'));
    expect(loaded?.steps[0]?.auth?.token).toBe('fake');
    expect(diagnostics).toMatchObject([{ code: 'INLINE_TOKEN', severity: 'warning' }]);
    expect(JSON.stringify(diagnostics)).not.toContain('fake');
  });

  it.each(['impersonate', 'quota_project', 'key_file', 'token_file', 'profile'])(
    "can't choose the identity to act as: %s",
    async (key) => {
      expect(await error(auth(`{ type: gcp_adc, ${key}: x }`))).toMatch(
        new RegExp(`auth.${key} chooses whose authority.*config.yaml`),
      );
    },
  );

  it.each([
    ['[gcp_org_admin]', "auth must be a credential's name or a mapping"],
    ['{}', 'MISSING_KEY: auth lacks the key "type"'],
    ['{ type: gcp-adc }', 'did you mean "gcp_adc"?'],
    ['{ type: service_account }', 'There is no auth type "service_account" in a playbook'],
    ['{ type: gcp_adc, scope: [a] }', 'did you mean "scopes"?'],
    ['{ type: gcp_adc, scopes: a }', 'auth.scopes'],
    ['{ type: gcp_adc, token: a }', 'belong to the type bearer'],
    ['{ type: bearer }', 'either a token_env or a token'],
    ['{ type: bearer, token: a, token_env: INFRA_X }', 'either a token_env or a token'],
    ['{ type: bearer, token_env: AWS_SECRET_ACCESS_KEY }', 'token_env does not name'],
    ['{ type: bearer, token_env: INFRA_EVENTLOG_TOKEN }', 'token_env does not name'],
    ['{ type: bearer, token_env: "INFRA_X Y" }', 'token_env does not name'],
  ])('is refused: %s', async (written, expected) => {
    expect(await error(auth(written))).toContain(expected);
  });
});

describe('endpoint', () => {
  const endpoint = (written: string) => playbook(projectStep('{}', 'p', `, endpoint: ${written}`));

  it.each([
    [
      'http://127.0.0.1:8089',
      {
        crm: 'http://127.0.0.1:8089/v3',
        billing: 'http://127.0.0.1:8089/v1',
        serviceusage: 'http://127.0.0.1:8089/v1',
      },
    ],
    [
      'http://mock/base/',
      { crm: 'http://mock/base/v3', billing: 'http://mock/base/v1', serviceusage: 'http://mock/base/v1' },
    ],
    ['{ crm: "http://mock/crm" }', { crm: 'http://mock/crm', billing: null, serviceusage: null }],
    ['{ crm: "http://mock/" }', { crm: 'http://mock/v3', billing: null, serviceusage: null }],
    [
      '{ crm: "http://mock/v3", billing: "https://b/v1/" }',
      { crm: 'http://mock/v3', billing: 'https://b/v1', serviceusage: null },
    ],
  ])('%s', async (written, expected) => {
    expect((await steps(endpoint(written)))[0]?.endpoint).toEqual(expected);
  });

  it.each([
    ['ftp://x', 'must be an http or https URL'],
    ['mock', 'must be an http or https URL'],
    ['http://user:pw@x', 'has a user or a password'],
    ['http://x?a=1', "can't have a query"],
    ['[http://x]', 'must be a base URL or a mapping'],
    ['{ cmr: "http://x" }', 'did you mean "crm"?'],
    ['{ crm: 1 }', 'endpoint.crm must be an http or https URL'],
  ])('is refused: %s', async (written, expected) => {
    const found = await error(endpoint(written));
    expect(found).toContain(expected);
    expect(found).not.toContain('pw');
  });
});
