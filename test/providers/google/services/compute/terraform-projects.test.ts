import { expect, test } from 'vitest';
import { REDACTED } from '../../../../../src/core/values/redaction-marks.ts';
import { type Block, WHY, Withheld } from '../../../../../src/providers/google/definition/terraform-attributes.ts';
import { PROJECT_TYPES } from '../../../../../src/providers/google/services/compute/terraform-projects.ts';
import { refreshed, stepsOf } from '../support/terraform-types.ts';

const RULES = { writtenTypes: PROJECT_TYPES };
const project = 'shop';
const metadataSteps = (metadata: Block) => stepsOf(RULES, 'compute_project_metadata', { project, metadata }) ?? [];

test("each of a project's items gets a step, and a sensitive value is redacted", () => {
  expect(metadataSteps({ team: 'web', token: new Withheld(WHY.sensitive, 'is sensitive') })).toMatchObject([
    { suffix: 'team', action: 'compute.projects.metadata.ensure', input: { project, key: 'team', value: 'web' } },
    { suffix: 'token', input: { project, key: 'token', value: REDACTED } },
  ]);
});

test.each<[Block, string]>([
  [{ team: 'web' }, ''],
  [{ 'ssh-keys': 'ann:ssh-rsa A' }, 'ann:ssh-rsa A'],
])("the whole metadata %j says that the project's keys are %j", (metadata, value) => {
  const steps = PROJECT_TYPES['compute_project_metadata']?.withImplied?.(metadataSteps(metadata)) ?? [];
  expect(steps.filter(({ input }) => input['key'] === 'ssh-keys')).toMatchObject([{ input: { project, value } }]);
});

const STORED = { project, service_project: project, key: 'team' };

test.each([
  ['compute_shared_vpc_host_project', { xpnProjectStatus: 'HOST' }, {}],
  ['compute_shared_vpc_service_project', { name: 'hub' }, { host_project: 'hub' }],
  ['compute_project_metadata_item', { commonInstanceMetadata: { items: [{ key: 'team' }] } }, { value: '' }],
])('a live import refreshes a %s, which is gone once the project lacks the setting', async (type, live, attributes) => {
  expect(await refreshed(RULES, type, STORED, live)).toEqual(attributes);
  await expect(refreshed(RULES, type, STORED, {})).rejects.toMatchObject({ why: WHY.gone });
});
