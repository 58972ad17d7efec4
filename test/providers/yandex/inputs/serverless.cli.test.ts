import { expect, test } from 'vitest';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { LOG } from '../../../support/yandex-services/by-hand.ts';
import {
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  openYcWithKnobs,
  specFor,
} from '../../../support/yandex-services/steps.ts';

const TOKEN = '{{ workload.bot_token }}';

test.each([
  ['function', { environment: { BOT_TOKEN: TOKEN } }, 'lockbox_variables'],
  ['container', { environment: { BOT: TOKEN } }, 'lockbox_variables'],
  ['container', { args: [TOKEN] }, 'lockbox_variables'],
  ['front', { variables: { bot: TOKEN } }, 'read the secret from Lockbox'],
  ['machine', { file_variables: { BOT: TOKEN } }, "Pass a Lockbox secret's id"],
  ['function', { description: TOKEN }, 'use a public value'],
])('the refusal of a secret in %s %j says where it belongs', async (step, input, hint) => {
  const cloud = await openYcWithKnobs();
  const front = ['serverless.api_gateway', { name: 'front', spec: specFor('/') }] as const;
  const steps = edited(step === 'machine' ? MACHINE : { ...EVERYTHING, front }, { [step]: input });
  declareServices(cloud, steps, { workload: { bot_token: 'canary-1234' } });
  const { stdout, stderr } = await cloud.run(['validate', 'playbook.yaml']);
  expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(new RegExp(`SECRET_MISPLACED.*hint: .*${hint}`));
  expect(stdout + stderr).not.toContain('canary');
});

test.each(['a file', 'a bucket'])("adopt --write leaves the digest of a function's package in %s", async (place) => {
  const cloud = await openYcWithKnobs();
  const declare = (code: string) => {
    cloud.writeText('job.zip', code, 0o644);
    const inBucket = { package_bucket_name: '{{ steps.code.resource.name }}', package_object_name: `${code}.zip` };
    const source = { ...(place === 'a file' ? { source_path: 'job.zip' } : inBucket), package_sha256: sha256Hex(code) };
    declareServices(cloud, {
      code: ['storage.bucket', { name: 'code' }],
      job: ['serverless.function', { name: 'job', runtime: 'nodejs22', entrypoint: 'index.handler', ...source }],
    });
  };
  declare('first');
  await cloud.applied();
  const [log, playbook] = [cloud.readText(LOG), cloud.readText('playbook.yaml')];
  declare('hotfix');
  await cloud.applied();
  cloud.writeText(LOG, log);
  declare('first');
  const adopt = ['adopt', 'playbook.yaml', '--write'] as const;
  const { stdout } = await cloud.run([...adopt, '--confirm', (await cloud.json(...adopt)).digest]);
  expect(cloud.readText('playbook.yaml')).toBe(playbook);
  expect(stdout).toContain('Copy the live change into the file');
});
