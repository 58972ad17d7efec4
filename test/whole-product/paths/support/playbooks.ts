// The playbooks that the sweep edits.
import { readFileSync } from 'node:fs';
import { parse, parseAllDocuments } from 'yaml';
import { type JsonObject, objectOf, omit } from '../../../../src/core/values/value.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { OWN_FILES } from '../../../support/scenes/by-example.ts';
import { RECIPES } from '../../../support/scenes/recipes.ts';
import { GOOGLE_ACCESS } from '../../interruptions/support/workplace.ts';

export const GROUPS = ['shipped modules', 'cookbooks', 'common kinds'] as const;

export interface Playbook {
  readonly name: string;
  readonly group: (typeof GROUPS)[number];
  /** The playbook's keys beside `workflow`. */
  readonly head: JsonObject;
  /** The steps that are not edited. */
  readonly given: readonly JsonObject[];
  /** A step's `others` has further values to try, by their dotted paths in its input. */
  readonly edited: readonly JsonObject[];
  readonly files: Readonly<Record<string, string>>;
}

const FILES = { ...OWN_FILES, 'compose.yaml': 'services: { web: { image: nginx } }\n' };

/** Each document of the file has a `name`, the `edited` steps, and perhaps `given` ones. */
function inFile(file: string, group: Playbook['group']): Playbook[] {
  return parseAllDocuments(readFileSync(new URL(`./${file}.yaml`, import.meta.url), 'utf8')).map((document) => {
    const { name, given = [], edited } = document.toJS();
    return { name: `${file}: ${name}`, group, head: {}, given, edited, files: FILES };
  });
}

const OF_COOKBOOKS = RECIPES.map(({ text, files }): Playbook => {
  const { workflow, outputs: _outputs, ...head } = parse(text);
  const texts = Object.fromEntries(files.map(({ name, text }) => [name, text]));
  return {
    name: `cookbook: ${head.metadata.name}`,
    group: 'cookbooks',
    head,
    given: [],
    edited: workflow,
    files: texts,
  };
});

export const PLAYBOOKS: readonly Playbook[] = [
  ...inFile('modules', 'shipped modules'),
  ...OF_COOKBOOKS,
  ...inFile('google', 'common kinds'),
  ...inFile('yandex', 'common kinds'),
];

export function isOnYandex({ edited }: Playbook): boolean {
  return JSON.stringify(edited).includes('yandex');
}

/** With the default settings, under which a revert is meant to undo its edit. */
export function textOf(playbook: Playbook, steps: readonly JsonObject[]): string {
  const { head, given } = playbook;
  const identity = { project: 'acme', owner: 'platform' };
  const [place, access] = isOnYandex(playbook)
    ? [
        { zone: 'ru-central1-a', identity },
        { auth: { type: 'yc_profile' }, settings: { folder_id: FOLDER } },
      ]
    : [{ project: 'acme-shop', region: 'europe-west1', zone: 'europe-west1-b' }, GOOGLE_ACCESS];
  const defaults = {
    stack: 'shop',
    ...place,
    ...omit(objectOf(head['defaults']), ['prune', 'dropped_fields']),
    ...access,
    reconcile: 'enforce',
  };
  const workflow = [...given, ...steps.map(({ others: _others, ...step }) => step)];
  return yamlText({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, ...head, defaults, workflow });
}
