import type { StepWords } from '../../../core/documents/short-form.ts';
import { isMap, mapAt, textAt, type ValueObject } from '../../../core/values/value.ts';
import { actionNamed } from '../actions.ts';
import { terraformRulesOf } from '../terraform/service-rules.ts';
import { inputOf, kindOf } from './step-accessors.ts';
import type { Variables } from './variables.ts';

const TITLES = ['display_name', 'displayName', 'shortName', 'email', 'service', 'service_name'];
const HOLDERS = ['project_id', 'resource', 'parent', 'folder', 'project'];

export function wordsOf(tool: ValueObject, variables: Variables): StepWords {
  const [noun, input] = [nounOf(tool), inputOf(tool)];
  const isGrant = noun.startsWith('grant');
  const own = isGrant ? [textAt(input, 'role'), textAt(input, 'member')] : ownIds(input);
  const holder = HOLDERS.map((key) => textAt(input, key)).find(Boolean) ?? '';
  const condition = textAt(mapAt(input, 'condition'), 'title');
  const ids = [...own, ...idsIn(holder), condition];
  const titles = ids.map((id) => titleOf(variables.wordFor(id)));
  return {
    noun,
    needsTitle: isGrant || noun === 'api',
    keys: ids.map((id, index) => (variables.withoutValues(id) === id ? id : (titles[index] ?? ''))),
    titles: noun === 'grants' ? titles.slice(own.length) : noun === 'project' ? [variables.wordFor(holder)] : titles,
  };
}

function nounOf(tool: ValueObject): string {
  const [action, kind, input] = [textAt(tool, 'action'), kindOf(tool), inputOf(tool)];
  if (action.endsWith('.enable')) return 'services' in input ? 'apis' : 'api';
  const found = actionNamed(action);
  const noun = found?.action.words?.noun ?? found?.definition.noun ?? 'step';
  return noun === 'grant' && isMap(input['members'])
    ? 'grants'
    : (terraformRulesOf(kind).nouns?.[kind] ?? noun.toLowerCase());
}

function ownIds(input: ValueObject): string[] {
  const name = textAt(input, 'name');
  return name === '' ? [TITLES.map((key) => textAt(input, key)).find(Boolean) ?? ''] : idsIn(name);
}

/** The ids in a name, the innermost first. */
function idsIn(name: string): string[] {
  // `global` has no id after it, and the id of a DNS record or an object has slashes.
  const path = name.replace(/^\/\/[^/]+\/|(?<!locations\/)\bglobal\//g, '');
  const segments = path.match(/(?<=\/(?:rrsets|o)\/).+|[^/]+/g) ?? [];
  return segments.toReversed().filter((id, index) => index % 2 === 0 && id !== '_');
}

/** `roles/storage.objectViewer` gives `object Viewer`, and `group:ops@acme.example` gives `ops`. */
function titleOf(id: string): string {
  return id
    .replace(/^(.*\/)?roles\/|^\w+:|@.*|\.googleapis\.com$/g, '')
    .replace(/^svc\.id\.goog\[/, '')
    .replace(/^[a-z]+\.(?=[a-z]+[A-Z])/, '')
    .replace(/(?<=^[\w-]+)\.\S*\.(?=\/)/, '')
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2');
}
