// How plans and reports speak of Google's resources.
import type { PlaceKey, Words } from '../../core/steps/action-spec.ts';
import type { ActionDefinition, ReadDefinition } from './definition/define-resource.ts';
import type { RuleBook } from './generic/model/rule-book.ts';

const NAME_KEYS = ['display_name', 'name', 'displayName', 'shortName', 'title', 'email'];
const SCOPES = ['resource', 'organization', 'folder', 'folder_id', 'project', 'billing_account'];
const PLACE_KEYS: readonly PlaceKey[] = [
  { key: 'project_id', words: 'of project', isAlwaysTold: true },
  { key: 'parent', words: 'in' },
  ...SCOPES.map((key) => ({ key, words: 'of' })),
];

/**
 * Only the kinds from the API tables are named with their product: a project, a grant or a billing link is clear
 * without.
 */
export function planWordsFor(kind: ReadDefinition, action: ActionDefinition, book: RuleBook): Words {
  const { deletion, loses } = book.ofKind(kind.type);
  const { alsoDeletes, breaks, holdsData, takesAlong } = deletion;
  const unprotected = typeof loses === 'string' ? loses : takesAlong?.words;
  return {
    nameKeys: NAME_KEYS,
    placeKeys: PLACE_KEYS,
    title: action.generic === undefined ? undefined : titleOf(kind, book),
    hasNoData: (alsoDeletes ?? breaks) !== undefined && !holdsData,
    loss: holdsData ? alsoDeletes : unprotected,
    ...(action.words ?? { noun: kind.noun, ...(action.kind === 'read' ? {} : kind.words) }),
  };
}

function titleOf({ service, noun }: Pick<ReadDefinition, 'service' | 'noun'>, book: RuleBook): string {
  const product = book.ofService(service).product ?? service;
  const last = product.toLowerCase().split(' ').at(-1);
  const [first = '', ...rest] = noun.split(' ');
  // A noun may share a word with the product's name: Cloud DNS has DNS zones, and Organization Policy has policies.
  if (rest.at(-1) === last) return noun;
  const isRepeated = rest.length > 0 && last === first.toLowerCase();
  return [product, ...(isRepeated ? [] : [first]), ...rest].join(' ');
}
