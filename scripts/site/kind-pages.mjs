// A page for each kind that is known in depth, from the tables that `infra explain` reads.
import { stringify } from 'yaml';

export const KIND_EXPORTS = `
export { explain as explainGoogle } from './src/providers/google/describe/explain.ts';
export { explainYandex } from './src/providers/yandex/explain.ts';
export { fieldInWords } from './src/views/human/explanation.ts';
export { googleCatalogue } from './src/providers/google/catalogue.ts';
export { yandexCatalogue } from './src/providers/yandex/catalogue.ts';
export { googleDictionary } from './src/providers/google/terraform/words.ts';
export { yandexDictionary } from './src/providers/yandex/import/terraform-words.ts';
`;

/** Each kind's name, noun, service and Markdown. */
export function kindPages(code) {
  const clouds = [
    [
      code.explainGoogle,
      code.googleCatalogue,
      code.googleDictionary,
      code.explainGoogle('google').facts.known_in_depth,
    ],
    [code.explainYandex, code.yandexCatalogue, code.yandexDictionary, code.explainYandex('yandex').facts.kinds],
  ];
  return clouds.flatMap(([explain, catalogue, dictionary, kinds]) => {
    const types = typesByAction(dictionary);
    return kinds.flatMap((kind) => {
      const explanation = explain(kind);
      const actions = explanation.facts.actions.map((name) => catalogue.findAction(name, null));
      const ensure = actions.find((action) => action?.kind === 'ensure');
      // A kind that can only be read or deleted has nothing to declare.
      if (ensure === undefined) return [];
      const title = ensure.words?.title ?? ensure.words?.noun;
      const facts = { result: catalogue.resultOf(ensure), types: types.get(ensure.name) ?? [] };
      const fields = explanation.fields.map(code.fieldInWords);
      return { kind, text: pageOf(kind, title, { ...explanation, fields }, facts) };
    });
  });
}

function typesByAction({ types, counterpartOf }) {
  const byAction = new Map();
  for (const type of types)
    for (const action of counterpartOf(type)?.actions.slice(0, 1) ?? [])
      byAction.set(action, [...(byAction.get(action) ?? []), type]);
  return byAction;
}

function pageOf(kind, title, { facts, fields, example_steps: steps }, { result, types }) {
  const inputs = fields.filter(({ traits }) => !traits.includes('output only'));
  const rows = inputs.map(({ name, type, traits }) => [code(name), type, traits.join('; ')]);
  return paragraphs(
    `# ${kind}`,
    `${title === undefined ? '' : `${title[0].toUpperCase()}${title.slice(1)}. `}Actions: ${codes(facts.actions)}.`,
    ...(facts.notes ?? []),
    '## Example',
    `\`\`\`yaml\n${stringify(steps, { lineWidth: 0, aliasDuplicateObjects: false })}\`\`\``,
    '## Inputs',
    ...(facts.names?.length ? [`The full \`name\` has the form ${codes(facts.names)}.`] : []),
    [['input', 'type', 'notes'], ['---', '---', '---'], ...rows].map(tableRow).join('\n'),
    '## Immutable fields',
    facts.immutable_fields.length === 0
      ? 'None is known, apart from those that identify the resource.'
      : `\`infra\` can't change these in place, so a new value needs [another resource](../reference/replacing.md): ${codes(facts.immutable_fields)}.`,
    '## Results',
    result.keys === undefined
      ? 'Other steps read the resource as the cloud returns it, under `steps.<step>.resource`.'
      : `Other steps read these under \`steps.<step>.resource\`: ${codes(Object.keys(result.keys))}.`,
    // It comes last, because a grant has some two hundred types.
    '## In Terraform',
    types.length === 0 ? "Terraform's provider has no type for it." : `${codes(types)}.`,
  );
}

export function kindIndex(pages) {
  const link = ({ kind }) => `[${kind.split('.').slice(2).join('.')}](${kind}.md)`;
  const services = [...new Set(pages.map(serviceOf))];
  const rows = services.map((service) => [
    service,
    pages
      .filter((page) => serviceOf(page) === service)
      .map(link)
      .join(', '),
  ]);
  return paragraphs(
    '# Kinds',
    'These kinds are [known in depth](../concepts.md#how-well-a-kind-is-known). For [any other resource](../reference/any-resource.md) of Google, `infra explain google.<service>` lists the kinds and their fields.',
    [['service', 'kinds'], ['---', '---'], ...rows].map(tableRow).join('\n'),
  );
}

const serviceOf = ({ kind }) => kind.split('.', 2).join('.');
const paragraphs = (...texts) => `${texts.join('\n\n')}\n`;
const code = (word) => `\`${word}\``;
const codes = (words) => words.map(code).join(', ');
const tableRow = (cells) =>
  `| ${cells.map((cell) => cell.replaceAll(' | ', ', ').replaceAll('<', '&lt;')).join(' | ')} |`;
