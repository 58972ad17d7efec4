import { expect, test } from 'vitest';
import { awsSettings } from '../../../src/eventlog/stores/aws-settings.ts';
import type { Variables } from '../../support/scenes/team.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeAws } from '../support/aws.ts';

const config = [
  '[default]\r\nregion=eu-west-1 # at home\r',
  '[profile yc]\nregion = ru-central1\nendpoint_url = https://yc.test/',
  '[profile both]\nendpoint_url = https://all.test\nservices = own',
  '[services own]\nsts =\n  endpoint_url = https://sts.test\ns3 =\n  endpoint_url = https://s3.test',
  '[profile nested]\ns3 =\n  region = not-this\n  endpoint_url = https://nested.test\nregion = fr-par',
  '[profile off]\nendpoint_url = https://off.test\nignore_configured_endpoint_urls = true',
  '[bare]\nregion = not-a-profile',
  '[profile lost]\nservices = missing',
  '[profile bad]\nendpoint_url = https://me:hunter2@bad.test',
].join('\n');
const settingsWith = (variables: Variables) => {
  const HOME = temporaryFolder();
  writeAws(HOME, { config, credentials: '[keys]\nregion = ap-south-1', other: '[default]\nregion = sa-east-1' });
  return awsSettings({ HOME, ...variables });
};

test.each<[Variables, string, string | null]>([
  [{}, 'eu-west-1', null],
  [{ AWS_PROFILE: 'yc' }, 'ru-central1', 'https://yc.test'],
  [{ AWS_PROFILE: 'yc', AWS_REGION: 'kz1', AWS_ENDPOINT_URL: 'https://kz.test' }, 'kz1', 'https://kz.test'],
  [{ AWS_PROFILE: 'yc', AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: 'true' }, 'ru-central1', null],
  [{ AWS_PROFILE: 'both' }, 'us-east-1', 'https://s3.test'],
  [{ AWS_PROFILE: 'nested' }, 'fr-par', 'https://nested.test'],
  [{ AWS_PROFILE: 'off' }, 'us-east-1', null],
  [{ AWS_PROFILE: 'bare' }, 'us-east-1', null],
  [{ AWS_PROFILE: 'keys' }, 'ap-south-1', null],
  [{ AWS_CONFIG_FILE: '~/.aws/other' }, 'sa-east-1', null],
])('%o mean %s at %s', async (variables, region, endpoint) => {
  expect(await settingsWith(variables)).toMatchObject({ region, endpoint });
});

test.each([
  ['lost', /services missing/],
  ['bad', /^(?!.*hunter2).*endpoint_url of the AWS profile bad/],
])('the broken profile %s is refused, and does not fall back to AWS', async (AWS_PROFILE, words) => {
  await expect(settingsWith({ AWS_PROFILE })).rejects.toThrow(words);
});
