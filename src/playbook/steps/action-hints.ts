// Finds the action that an unknown name means. Only a playbook with such a name loads this file.

import { advice, finished, type Hint, inlineYaml } from '../../core/command-hints.ts';
import { terraformTypeOf } from '../../core/documents/terraform-equivalents.ts';
import type { GuessTables } from '../../core/steps/action-tables.ts';
import type { ActionCatalogue } from '../../core/steps/catalogue.ts';
import { editDistance, nearest } from '../../core/text/did-you-mean.ts';
import { lastKey } from '../../core/text/last-part.ts';
import type { ActionGuess, UnknownAction } from './actions.ts';
import { grantHint } from './grant-hints.ts';
import {
  actionsByService,
  asTerraformType,
  inService,
  type MeantKinds,
  meantKinds,
  serviceOf,
  withoutLast,
} from './meant-kinds.ts';

const LONGEST_NAME = 200;

const alternatives = (names: readonly string[]) => names.map((name) => `"${name}"`).join(' or ');

export function guessAction(unknown: UnknownAction, tables: GuessTables | undefined): ActionGuess {
  const { name, service, catalogue } = unknown;
  const { provider } = catalogue;
  if (name.length > LONGEST_NAME) return { hint: listing(provider, catalogue) };
  const type = terraformTypeOf(name);
  const prefix = service === null ? provider : `${provider}.${service.split('.', 1)[0]}`;
  const full = type !== null || name.startsWith(`${provider}.`) ? name : `${prefix}.${name}`;
  const actions = actionsByService(catalogue)(serviceOf(full));
  const completed = actions.find((known) => known.endsWith(`.${name}`));
  if (service === null && completed) return { hint: `did you mean "${completed}"? The short form needs \`service:\`` };

  const grant = tables && grantHint(full, unknown, tables);
  const isNear = (known: string) => Math.abs(known.length - full.length) <= 2 && editDistance(full, known) <= 2;
  if (grant && !actions.some(isNear)) return { hint: grant };
  if (type !== null) {
    const ours = tables?.actionOfType(type);
    const hint = advice`\`${finished(`infra explain ${type}`)}\` names the action`;
    return { hint, unknownWord: { type }, action: ours?.action, needsPlace: ours?.isRegional };
  }
  // The name may lack its ending.
  const guesses = actions.some((known) => withoutLast(known) === full) ? [full] : [withoutLast(full), full];
  for (const guess of guesses) {
    const meant = meantKinds(guess, catalogue, tables);
    if (meant.kinds.length === 0) continue;
    const among = guessAmong(meant, full, catalogue);
    if (meant.ofType === undefined || lastKey(full) !== 'ensure') return among;
    return { ...among, action: meant.ofType, unknownWord: { guessedType: asTerraformType(guess) } };
  }
  return { hint: listing(full, catalogue) };
}

function listing(name: string, catalogue: ActionCatalogue): Hint {
  const subject = [catalogue.provider, inService(name, catalogue).service].filter(Boolean).join('.');
  return advice`\`${finished(`infra explain ${subject}`)}\` lists its kinds, and docs/reference/actions.md lists all`;
}

/** The ending is compared apart. As a whole, `topics.create` is very like `topics.delete`. */
function guessAmong({ kinds, place }: MeantKinds, written: string, catalogue: ActionCatalogue): ActionGuess {
  const endingsOf = (kind: string) =>
    actionsByService(catalogue)(serviceOf(kind))
      .filter((action) => withoutLast(action) === kind)
      .map(lastKey);
  const meant = kinds.flatMap((kind) => {
    const ending = nearest(lastKey(written), endingsOf(kind));
    return ending === null ? [] : `${kind}.${ending}`;
  });
  const needsPlace = place !== undefined && place !== 'global';
  const asking = (question: string): Hint => {
    if (needsPlace) return advice`${question} Its input then needs ${inlineYaml(`${place}: "{{ infra.${place} }}"`)}`;
    return place === undefined ? question : `${question} It is global unless its input has a region`;
  };
  if (meant.length > 0)
    return {
      hint: asking(`did you mean ${alternatives(meant)}?`),
      action: meant.length === 1 ? meant[0] : undefined,
      needsPlace,
    };
  const endings = [...new Set(kinds.flatMap(endingsOf))].join(', ');
  if (kinds.includes(written) || kinds.includes(withoutLast(written)))
    return { hint: `the actions of this kind end in: ${endings}` };
  return { hint: asking(`did you mean the kind ${alternatives(kinds)}? Its actions end in: ${endings}.`) };
}
