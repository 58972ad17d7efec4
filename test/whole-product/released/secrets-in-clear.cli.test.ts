// The log of 0.18.0 has the value of UPSTREAM in clear, for a service on Google and a container on Yandex.
import { expect, test } from 'vitest';
import { sha256Hex } from '../../../src/core/values/value.ts';
import { FIRST_PREV } from '../../../src/eventlog/rows/hash-chain.ts';
import { changesOf, GOOGLE_STATE, type Left, LOG, openLeft, YC_STATE } from './left-folder.ts';

const DSN = 'app:canary-of-dsn@tcp(db:3306)/shop';
const REPORTS = [
  ...['plan', 'plan --prune', 'drift', 'destroy', 'orphans', 'history'].map((verb) => `${verb} --stack env`),
  'log show --stack env',
  'log owned --stack env',
  ...['service', 'container'].flatMap((step) => [`why ${step} --stack env`, `show ${step} --stack env`]),
];

const CONFIG = '.config/infra/config.yaml';
const withoutPublicEnv = (text: string) => JSON.stringify({ ...JSON.parse(text), public_env: [] });

/** `yc` takes no secret, so the container's step has to go. That leaves a leftover. */
const withoutContainer = (playbook: string) => playbook.slice(0, playbook.indexOf('  - step: container'));

/** Gives the edited rows of a log the hashes that their release would have written. */
function resealed(log: string): string {
  let prev = FIRST_PREV;
  return log.replace(/^(.*),"prev":"\w+","hash":"\w+"\}$/gm, (_, row: string) => {
    const open = `${row},"prev":"${prev}"`;
    prev = sha256Hex(`${open}}`);
    return `${open},"hash":"${prev}"}`;
  });
}

async function expectNoOldValue({ run }: Left) {
  for (const line of REPORTS) {
    const { code, document, stderr } = await run(line);
    expect(code, `${line}: ${stderr}`).toBeLessThan(3);
    expect(JSON.stringify(document) + stderr, line).not.toMatch(/canary-of-(env|dsn)/);
  }
}

/** Returns the hint of the warning. */
async function expectQuietUpgrade(left: Left): Promise<string> {
  const warnings = async () => {
    const { steps } = (await left.run('plan --stack env')).document;
    return steps[0].diagnostics.filter(({ code }: { code: string }) => code === 'SECRET_IN_LOG');
  };
  const [warning] = await warnings();
  expect(warning).toMatchObject({ severity: 'warning', detail: expect.stringContaining('env[UPSTREAM].value') });
  await expectNoOldValue(left);
  const logged = left.read(LOG).length;
  const applied = await left.carryOut('plan --stack env');
  expect([applied.code, applied.writes], JSON.stringify(applied.document.diagnostics)).toEqual([2, []]);
  expect(changesOf(applied.document)).toEqual([expect.stringMatching(/^yandex:.*container.*: held$/)]);
  expect(left.read(LOG).slice(logged)).not.toContain('canary-of');
  expect(await warnings()).toEqual([]);
  await expectNoOldValue(left);
  return warning.hint;
}

test('a literal of a form that only later releases know is hidden and recorded again, and nothing is sent', async () => {
  const left = await openLeft('0.18.0/kept');
  for (const file of [LOG, GOOGLE_STATE, YC_STATE]) left.edit(file, (text) => text.replaceAll('canary-of-env', DSN));
  left.edit(LOG, resealed);
  left.edit('env.yaml', (text) => withoutContainer(text).replace('{{ env.UPSTREAM }}', DSN));
  expect(await expectQuietUpgrade(left)).not.toContain('public_env');
});

test('so is a variable', async () => {
  const left = await openLeft('0.18.0/kept');
  left.edit('env.yaml', withoutContainer);
  left.edit(CONFIG, withoutPublicEnv);
  expect(await expectQuietUpgrade(left)).toContain('list UPSTREAM under public_env');
});

test('a team that moves the value into a secret store is told to rotate it, on both clouds', async () => {
  const left = await openLeft('0.18.0/kept');
  left.edit(CONFIG, withoutPublicEnv);
  const inLockbox =
    'lockbox_variables: [{ environment_variable: UPSTREAM, id: e6qexamplesecret0001, version_id: e6qexampleversion001, key: url }]';
  left.edit('env.yaml', (text) =>
    text
      .replace('value: "{{ env.UPSTREAM }}"', 'valueSource: { secretKeyRef: { secret: upstream, version: "1" } }')
      .replace(
        'environment: { UPSTREAM: "{{ env.UPSTREAM }}" }',
        `service_account_id: ajeexampleaccount001\n      ${inLockbox}`,
      ),
  );
  const { document } = await left.run('plan --stack env');
  const warned = document.steps.filter(({ diagnostics }: { diagnostics: { code: string }[] }) =>
    diagnostics.some(({ code }) => code === 'SECRET_IN_LOG'),
  );
  expect(warned.map(({ address }: { address: string }) => address).sort()).toEqual(['container', 'service']);
  expect(JSON.stringify(document)).not.toContain('canary-of-env');
});
