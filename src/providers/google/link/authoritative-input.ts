import type { Declaration } from '../../../core/steps/action-spec.ts';
import { AUTHORITATIVE } from '../../../core/steps/authoritative-grants.ts';
import { omit, textAt, type ValueObject } from '../../../core/values/value.ts';
import { readInput } from '../../kit/inputs.ts';
import type { ActionDefinition } from '../definition/define-resource.ts';

/** Reads the input of an authoritative step that names nobody. It has no member, and perhaps no role. */
export function readWithoutMember(action: ActionDefinition, input: ValueObject) {
  const fields = action.input.filter(({ key }) => key !== 'member' && (key !== 'role' || 'role' in input));
  return readInput(fields, omit(input, ['member']));
}

/**
 * An authoritative step without members is ordered like a grant. From here on it is a read, which no command owns or
 * destroys.
 */
export function withAuthority(declaration: Declaration): Declaration {
  const { options, desired, action } = declaration;
  if (options[AUTHORITATIVE] === undefined) return declaration;
  const authority = { role: options[AUTHORITATIVE] === 'roles' ? textAt(desired, 'role') : null };
  if ('member' in desired || action.generic !== undefined) return { ...declaration, authority };
  const words = { noun: 'grant', subject: `of ${'role' in desired ? '{role}' : 'any role'} to nobody` };
  return {
    ...declaration,
    authority,
    urn: null,
    batchKey: null,
    action: { ...action, kind: 'read', isGrant: false, words },
  };
}
