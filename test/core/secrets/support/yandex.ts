import { expect } from 'vitest';
import { objectsAt } from '../../../../src/emulator/json.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  declareServices,
  EVERYTHING,
  only,
  openYcWithKnobs,
  type Steps,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { type CanaryProject, digestOf } from './project.ts';

const SOURCES = {
  password: 'Yq7userPasswordX91',
  entry: 'Yq7lockboxEntryX92',
  setFlag: 'Yq7theSetFlagValueX93',
  liveVariable: 'Yq7liveVariableX94',
  liveArgument: 'Yq7liveArgumentX95',
  liveSecret: 'Yq7liveSecretVariableX96',
  markedResult: 'yq7-marked-result-x97',
};

const ENV = { DB_PASSWORD: SOURCES.password, KEPT: SOURCES.entry };
const BOOK = ['playbook.yaml', '--set', `api_token=${SOURCES.setFlag}`];
const READER = ['--provider', 'yandex', '--folder', FOLDER, '--credential', 'sandbox'];
const CONTAINER_URN = `yandex:serverless:serverless_container:${FOLDER}/acme/shop/container`;

const entry = (key: string, data: string) => ['lockbox.version', { lockbox_dependency: 'secret', key, data }] as const;

const OTHERS_ACCOUNT = 'ajeothers00000000001';

const STEPS: Steps = {
  ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'account', 'kms', 'secret', 'password', 'key', 'signer'),
  ...only(EVERYTHING, 'reader', 'pg', 'owner', 'container'),
  payload: entry('kept', '{{ env.KEPT }}'),
  given: entry('given', '{{ workload.api_token }}'),
  old: ['iam.service_account', { id: OTHERS_ACCOUNT }, { action: 'yandex.iam.service_account.get' }],
  marked: entry('marked', '{{ steps.old.resource.labels.seed | secret }}'),
  direct: [
    'postgresql.user',
    { cluster_dependency: 'pg', name: 'direct', password: '{{ env.DB_PASSWORD }}' },
    { revision: 1, desc: 'uses {{ env.DB_PASSWORD }}' },
  ],
};

/** Once its `versioning` is removed, that edit is open. */
const site = (versioning?: string): Steps => ({ site: ['storage.bucket', { name: 'acme-site', versioning }] });

const OUTPUTS = {
  json: '{{ steps.password.value | tojson }}',
  own: '{{ steps.container.resource }}',
  key: '{{ steps.key.resource | tojson }}',
  variable: '{{ env.DB_PASSWORD }}',
};

async function openWithCanaries(): Promise<YcCloud> {
  const cloud = await openYcWithKnobs();
  const config = '.config/infra/config.yaml';
  cloud.writeText(config, `${cloud.readText(config)}expose_env: [${Object.keys(ENV)}]\n`);
  cloud.fake.change(({ services }) => {
    const row = {
      id: OTHERS_ACCOUNT,
      folder_id: FOLDER,
      name: 'old',
      created_at: '2020-01-01T00:00:00Z',
      labels: { seed: SOURCES.markedResult },
    };
    services['iam service-account'] = { [OTHERS_ACCOUNT]: { id: OTHERS_ACCOUNT, folderId: FOLDER, row, parts: {} } };
  });
  for (const [versioning, code] of [
    ['enabled', 0],
    [undefined, 2],
  ] as const) {
    declareServices(cloud, { ...STEPS, ...site(versioning) }, { outputs: OUTPUTS });
    expectExit(await cloud.run(['apply', ...BOOK, '--confirm', await digestOf(cloud, 'apply', BOOK, ENV)], ENV), code);
  }
  cloud.fake.change(({ services }) => {
    for (const { parts } of Object.values(services['serverless container'] ?? {}))
      Object.assign(parts['deployments']?.[0]?.['image'] ?? {}, {
        environment: { DB_HOST: SOURCES.liveVariable, API_TOKEN: SOURCES.liveSecret },
        args: { args: [`--upstream=${SOURCES.liveArgument}`] },
      });
  });
  return cloud;
}

/** The secret's entries: the declared values, a generated password, and the secrets of a static and an authorized key. */
function entriesIn(cloud: YcCloud): readonly string[] {
  const entries = objectsAt(theOne(cloud, 'lockbox secret').parts['versions']?.at(-1) ?? {}, 'entries');
  const stored = (key: string) => String(entries.find((one) => one['key'] === key)?.['text_value']);
  expect([stored('kept'), stored('given'), stored('marked')]).toEqual([
    SOURCES.entry,
    SOURCES.setFlag,
    SOURCES.markedResult,
  ]);
  const privateKey = JSON.parse(stored('authorized_key')).private_key.replace(/-----.*?-----|\s/g, '');
  return [stored('password'), stored('secret_access_key'), privateKey];
}

export const YANDEX: CanaryProject = {
  cloud: 'Yandex',
  env: ENV,
  book: BOOK,
  posted: 'container',
  lines: {
    import: [[...READER, '--kind', 'serverless.container', '--kind', 'lockbox.secret']],
    inventory: [[...READER, '--kind', 'serverless.container', '--kind', 'lockbox.secret']],
    forget: [[CONTAINER_URN, '--confirm']],
    show: [[], [CONTAINER_URN, ...BOOK]],
    why: [[CONTAINER_URN]],
    log: [['show'], ['verify'], ['owned'], ['copy', '.infra/eventlog.jsonl', 'copy.jsonl']],
    doctor: [READER],
  },
  opening() {
    const open = copying(openWithCanaries);
    return async () => {
      const cloud = await open();
      return { cloud, endpoint: '', canaries: [...Object.values(SOURCES), ...entriesIn(cloud)] };
    };
  },
  // The lines of `exec` are results, and a list of unmanaged resources has their labels.
  shownBy: (verb) => (['exec', 'orphans'].includes(verb) ? [SOURCES.markedResult] : []),
};
