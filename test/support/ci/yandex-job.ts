import { expect } from 'vitest';
import { everythingIn, FOLDER, OTHER_FOLDER, openYcCloudInside, UP_TO_THE_SUBNET } from '../cloud/yandex.ts';
import { createYcInside } from '../yc-inside.ts';
import { type CiEvent, FakeForge, FORGE_TOKEN, ID_REQUEST_TOKEN, SUBJECT_PREFIX } from './forge.ts';
import { GITHUB_ISSUER, GITHUB_KEYS } from './id-tokens.ts';
import { startYandexServices } from './yandex-services.ts';

export const AUDIENCE = 'yandex:infra-4711';
export const LOG = 's3://acme-infra/log';

/** An open pull request with a Yandex playbook, whose jobs sign in as a planner or an applier. The log is in OTHER_FOLDER. */
export async function openYandexPull() {
  const cloud = await openYcCloudInside();
  cloud.gateway(UP_TO_THE_SUBNET);
  const [forge, yandex] = [await new FakeForge('github').start(), await startYandexServices(cloud.fake)];
  const pull = forge.open();

  /** As an administrator, in the pipeline's folder. Returns the result's id. */
  async function yc(line: string): Promise<string> {
    const runner = createYcInside({ stateFile: cloud.fake.stateFile, environment: { HOME: '/nonexistent' } });
    const result = await runner.run([...line.split(' '), '--folder-id', OTHER_FOLDER, '--format', 'json'], 20);
    expect(result.isSuccess, result.stderr).toBe(true);
    return JSON.parse(result.stdout || '{}').id;
  }

  await yc('storage bucket create --name acme-infra');
  const federation = await yc(
    `iam workload-identity oidc federation create --name github --issuer ${GITHUB_ISSUER} --jwks-url ${GITHUB_KEYS} --audiences ${AUDIENCE}`,
  );

  async function account(name: string, roles: Readonly<Record<string, string>>): Promise<string> {
    const id = await yc(`iam service-account create --name ${name}`);
    await yc(
      `iam workload-identity federated-credential create --service-account-id ${id} --federation-id ${federation} --external-subject-id ${SUBJECT_PREFIX}:environment:${name}`,
    );
    for (const [folder, role] of Object.entries(roles))
      await yc(
        `resource-manager folder add-access-binding --id ${folder} --role ${role} --subject serviceAccount:${id}`,
      );
    return id;
  }

  const accounts = {
    plan: await account('infra-plan', { [FOLDER]: 'auditor', [OTHER_FOLDER]: 'storage.viewer' }),
    apply: await account('infra-apply', { [FOLDER]: 'editor', [OTHER_FOLDER]: 'storage.uploader' }),
  };

  /** `apply` merges the pull request first. No job may leave a token anywhere. */
  async function ci(line: string, more: Readonly<Record<string, string>> = {}) {
    const job = line.startsWith('apply') ? 'apply' : 'plan';
    const event: CiEvent = job === 'apply' ? forge.merge(pull) : { name: 'pull_request', pull };
    const whole = line.includes(' -- ') ? line : `${line} -- playbook.yaml`;
    cloud.resetRequests();
    const { code, stdout, stderr } = await cloud.run(['ci', ...whole.split(' ')], {
      ...forge.variables(event),
      ...forge.idTokenVariables(event, `infra-${job}`),
      ...yandex.env,
      GITHUB_TOKEN: FORGE_TOKEN,
      GITHUB_STEP_SUMMARY: `${cloud.folder}/summary.md`,
      INFRA_IDENTITY_PROVIDER: AUDIENCE,
      INFRA_SERVICE_ACCOUNT: accounts[job],
      INFRA_EVENTLOG: LOG,
      ...more,
    });
    const kept = JSON.stringify([pull, forge.issues, cloud.fake.commands(), cloud.fake.state().resources]);
    const traces = [stdout, stderr, kept, everythingIn(cloud.folder), ...yandex.objects.values()].join();
    // A report may cut or wrap a long text.
    const pieces = yandex.tokens.flatMap((token) => [token.slice(0, 24), token.slice(-24)]);
    expect([...pieces, ID_REQUEST_TOKEN].filter((piece) => traces.includes(piece))).toEqual([]);
    return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
  }

  return { cloud, forge, yandex, pull, federation, accounts, yc, ci };
}
