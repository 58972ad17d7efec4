// Cuts a state into two parts and a rest, and hands the parts over in turn. The cloud is as the state says. So whatever
// a part's plan would delete, revoke or overwrite is another part's, or Terraform's.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Cloud, expectExit, openCloudInside } from '../../../support/cloud/google.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { fixture } from '../../../support/scenes/terraform.ts';
import { importPart, openOverlaps } from '../../../support/scenes/terraform-parts.ts';
import { casesOf } from '../../../support/soak.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { EVERYTHING, openServices } from '../../../support/yandex-services/steps.ts';
import {
  madeByTerraform,
  stateText,
  storedServices,
  withoutOwner,
} from '../../../support/yandex-services/terraform.ts';

interface Block {
  readonly mode: string;
  readonly type: string;
  readonly name: string;
}

const recorded = (name: string) => async () => {
  const stateFile = join(temporaryFolder(), 'world.json');
  writeFileSync(stateFile, fixture(`${name}/world.json`));
  const cloud = await openCloudInside({ stateFile });
  cloud.writeText('tf.json', String(fixture(`${name}/terraform.tfstate`)));
  return cloud;
};

async function openMachine(): Promise<YcCloud> {
  const cloud = await openYcCloudInside();
  cloud.writeText('tf.json', await madeByTerraform(cloud));
  return cloud;
}

async function openYandexServices(): Promise<YcCloud> {
  const cloud = await openServices(EVERYTHING);
  cloud.writeText('tf.json', stateText(storedServices(cloud)));
  withoutOwner(cloud);
  return cloud;
}

const ESTATES: readonly [name: string, cases: number, open: () => Promise<Cloud | YcCloud>][] = [
  ['overlapping grants and lists', 80, openOverlaps],
  ['back-office', 20, recorded('back-office')],
  ['web-service', 10, recorded('web-service')],
  ['landing-zone', 10, recorded('landing-zone')],
  ['a Yandex machine', 60, openMachine],
  ["Yandex's services", 20, openYandexServices],
];

const addressOf = ({ type, name }: Block) => `${type}.${name}`;

/** The first apply gives a Yandex resource its ownership labels, and a boot disk its name. */
const isHarmless = (provider: string, field: string) => provider === 'yandex' && ['labels', 'name'].includes(field);

async function changesOf(cloud: Cloud | YcCloud, file: string, ...flags: string[]): Promise<readonly string[]> {
  const planned = await cloud.planOf(file, ...flags);
  expectExit(planned, 0);
  return planned.plan.steps
    .filter(({ held, change }) => held === null && !['none', 'read', 'skipped'].includes(change))
    .filter(
      ({ change, provider, diff }) =>
        change !== 'update' || !Object.keys(diff).every((key) => isHarmless(provider, key)),
    )
    .map(({ change, urn, diff }) => `${file}: ${change} ${urn} ${JSON.stringify(diff)}`);
}

test.each(ESTATES)(
  'no part of %s takes anything from another, or from Terraform',
  { timeout: 900_000 },
  async (_, cases, open) => {
    const cloud = await open();
    const whole = cloud.readText('tf.json');
    const state: { readonly resources: readonly Block[] } = JSON.parse(whole);
    const blocks = state.resources.filter(({ mode }) => mode === 'managed').map(addressOf);
    const cuts = fc.record({
      sides: fc.tuple(...blocks.map(() => fc.constantFrom('first', 'second', 'stays'))),
      areLive: fc.tuple(fc.boolean(), fc.boolean()),
      hasLetGo: fc.boolean(),
    });
    let planned = 0;
    const play = fc.property(cuts, async ({ sides, areLive, hasLetGo }) => {
      cloud.writeText('tf.json', whole);
      cloud.writeText('.infra/eventlog.jsonl', '');
      const files: string[] = [];
      for (const [at, side] of ['first', 'second'].entries()) {
        const [targets, file] = [blocks.filter((_, index) => sides[index] === side), `${side}.yaml`];
        const part =
          targets.length === 0 ? null : await importPart(cloud, targets, areLive[at] ? ['--live'] : [], file);
        const taken = part?.steps.filter((step) => !step.dry_run).map(({ desc }) => desc.replace(/\[.*/, '')) ?? [];
        if (taken.length === 0) continue;
        const adopted = await cloud.run(['adopt', file, '--confirm', await cloud.digestOf(`adopt ${file}`)]);
        expectExit(adopted, part?.steps.some((step) => step.dry_run) ? 2 : 0);
        files.push(file);
        const resources = state.resources.filter((one) => !taken.includes(addressOf(one)));
        if (hasLetGo) cloud.writeText('tf.json', JSON.stringify({ ...state, resources }));
      }
      for (const file of files)
        expect([...(await changesOf(cloud, file)), ...(await changesOf(cloud, file, '--prune'))]).toEqual([]);
      planned += files.length;
    });
    await fc.assert(play, { numRuns: casesOf(cases), endOnFailure: true, plugins: [fc.unbiased()] });
    expect(planned).toBeGreaterThan(0);
  },
);
