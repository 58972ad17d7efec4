// Steps and playbooks that several pages tell of, and don't show.
import { expect } from 'vitest';
import { parse } from 'yaml';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { RECIPES } from '../../../support/scenes/recipes.ts';

/** `fields` are further inputs, as in a flow mapping. */
export const topic = (name: string, fields?: string) =>
  `- { step: ${name}, action: google.pubsub.topics.ensure, input: { name: ${name}${fields ? `, ${fields}` : ''} } }\n`;

export const topics = (...names: string[]) => names.map((name) => topic(name)).join('');

export const bucket = (step: string, fields = 'location: EU') =>
  `- { step: ${step}, action: google.storage.buckets.ensure, input: { name: acme-${step}, ${fields} } }\n`;

export const WEB = `
- step: web
  action: google.run.services.ensure
  input: { name: web, template: { containers: [{ image: "gcr.io/acme-shop/web:v1" }] } }
`;

/** The same steps with a line for each field, as a page's diff shows them. */
export const spelledOut = (steps: string) => yamlText(parse(steps));

/** The playbook of the cookbooks' recipe whose task begins with these words. */
export const recipe = (words: string) =>
  (RECIPES.find(({ task }) => task?.startsWith(words)) ?? expect.unreachable(`no recipe "${words}"`)).text;
