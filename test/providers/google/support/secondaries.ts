import type { Cloud } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../support/cloud/resources.ts';

export const [HERE, THERE] = ['europe-west1', 'europe-west4'].map((region) => `${PROJECT}/locations/${region}`);
export const ensure = (step: string, kind: string, name: string, fields = {}, tool = {}) =>
  google(step, `${kind}.ensure`, { name, ...fields }, { protect: false, ...tool });
export const deleted = ({ writes }: Cloud) => writes.map((write) => /^DELETE .*\/(\w+)/.exec(write)?.[1] ?? write);
