// The edits of a playbook's life. Each is made to the original, from which the twin is then written anew.
import { objectOf } from '../../../../src/core/values/value.ts';
import { changesInPlace, kindOf } from './kinds.ts';
import { copyOfSources, MAIN, mainOf, type Sources, stepsOf } from './originals.ts';
import { besides, resultsIn } from './routes.ts';
import type { Site } from './sites.ts';

export interface Stage {
  readonly name: string;
  readonly sources: Sources;
  readonly verb: 'apply' | 'destroy';
  readonly flags?: readonly string[];
  /** It is planned, and not carried out. */
  readonly onlyPlanned?: boolean;
}

/** The stages after the create. An edit that finds nothing to change has no stage. */
export async function laterStages(original: Sources, sites: readonly Site[]): Promise<Stage[]> {
  const read = sites.flatMap(({ address, text }) => resultsIn(text).map(({ step }) => besides(address, step)));
  const upstream = await withNotes(original, read, ['description', 'labels'], 'upstream');
  const users = sites.map(({ address }) => address);
  const downstream = await withNotes(upstream, users, ['labels', 'description'], 'downstream');
  const content = withNewContent(downstream);
  const unprotected = withoutProtection(content);
  const edits = Object.entries({
    'an edit upstream': upstream,
    'an edit downstream': downstream,
    'new content': content,
  })
    .filter(
      ([, sources], at, all) => JSON.stringify(sources) !== JSON.stringify(all[at - 1]?.[1] ?? copyOfSources(original)),
    )
    .map(([name, sources]): Stage => ({ name, sources, verb: 'apply' }));
  return [
    ...edits,
    {
      name: 'a prune with protection',
      sources: firstHalf(content),
      verb: 'apply',
      flags: ['--prune'],
      onlyPlanned: true,
    },
    { name: 'destroy with protection', sources: content, verb: 'destroy', onlyPlanned: true },
    { name: 'the end of protection', sources: unprotected, verb: 'apply' },
    { name: 'destroy of all', sources: unprotected, verb: 'destroy', onlyPlanned: true },
    { name: 'a prune', sources: firstHalf(unprotected), verb: 'apply', flags: ['--prune'] },
    { name: 'destroy', sources: firstHalf(unprotected), verb: 'destroy', flags: ['--prune'] },
  ];
}

/** Writes the note into the first of the fields that each step can change in place. */
async function withNotes(sources: Sources, addresses: readonly string[], fields: readonly string[], note: string) {
  const edited = copyOfSources(sources);
  for (const { address, step } of stepsOf(edited)) {
    if (!addresses.includes(address) || !step.action?.endsWith('.ensure')) continue;
    const kind = await kindOf(step.action);
    const input = { ...step.input };
    // A notification channel's labels are its settings, and a template can't be merged.
    const isFree = (field: string) => field !== 'labels' || input['labels'] === undefined;
    const field = fields.find((one) => changesInPlace(kind, one) && isFree(one));
    if (field !== undefined) step.input = { ...input, [field]: field === 'labels' ? { note } : note };
    if (step.action === 'google.sqladmin.instances.ensure')
      step.input = { ...input, settings: { ...objectOf(input['settings']), userLabels: { note } } };
  }
  return edited;
}

/** New code, new pages and new passwords. */
function withNewContent(sources: Sources): Sources {
  const edited = copyOfSources(sources);
  for (const name of Object.keys(edited.files)) if (/\.(js|py|html|css)$/.test(name)) edited.files[name] += '\n\n';
  for (const { file, step } of stepsOf(edited)) {
    if (file === MAIN && /\.versions?\.ensure$/.test(step.action ?? '')) step.revision = 2;
    if (step.with?.['rotation'] !== undefined) step.with = { ...step.with, rotation: 2 };
  }
  return edited;
}

function withoutProtection(sources: Sources): Sources {
  const edited = copyOfSources(sources);
  mainOf(edited).defaults = { ...mainOf(edited).defaults, protect: false };
  for (const { step } of stepsOf(edited)) {
    if (step.protect !== undefined) step.protect = false;
    if (step.with?.['rotation'] !== undefined) step.with = { ...step.with, deletion_protection: false };
  }
  return edited;
}

function firstHalf(sources: Sources): Sources {
  const edited = copyOfSources(sources);
  const playbook = mainOf(edited);
  playbook.workflow.splice(Math.ceil(playbook.workflow.length / 2));
  delete playbook.outputs;
  return edited;
}
