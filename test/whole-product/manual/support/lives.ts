// Steps and clouds for the pages about a resource's life: editing, replacing, deleting, owning and moving it.
import { openRealisticShop } from '../../../support/scenes/realistic-shop.ts';
import type { Reader } from './reader.ts';

export const topics = (...names: string[]) =>
  names.map((name) => `- { step: ${name}, action: google.pubsub.topics.ensure, input: { name: ${name} } }\n`).join('');

export const BUCKET =
  '- { step: uploads, action: google.storage.buckets.ensure, input: { name: acme-uploads, location: EU } }';

export const WEB = `
- step: web
  action: google.run.services.ensure
  input: { name: web, template: { containers: [{ image: "gcr.io/acme-shop/web:v1" }] } }
`;

/** Plans the playbook, and returns the report on one line. */
export const planOf = async (reader: Reader) =>
  (await reader.type(`infra plan ${reader.playbook}`)).replace(/\s+/g, ' ');

/** `show` and `forget` declare `--emulator` themselves, so the reader does not add it. */
export function onEmulatorsLog(reader: Reader): void {
  const { run } = reader;
  reader.run = (words) => run(['show', 'forget'].includes(words[0] ?? '') ? [...words, '--emulator'] : words);
}

/** Moves the reader to an emulator whose clock, faults and resources the scene controls. */
export async function onRealisticCloud(reader: Reader, apis: readonly string[], knobs = {}) {
  const cloud = await openRealisticShop(apis, knobs);
  reader.folder = cloud.folder;
  reader.run = (words) => cloud.run(words);
  reader.add(JSON.stringify({ defaults: cloud.defaults }));
  return cloud;
}

/** Leaves a topic in the cloud that the reader's log has never seen. */
export async function givenUnowned(reader: Reader, name: string): Promise<void> {
  reader.add(topics(name));
  await reader.type('infra apply shop.yaml --eventlog colleague.jsonl');
  reader.removeStep(name);
}
