// The environment variables of an imported playbook's secrets. For a secret that a part leaves out, a translator puts
// `expression('env.NAME')` into the input, `leftOutNote` among the notes, and NAME into the step's `leftOutSecrets`.
import type { LeftOutSecrets } from '../../../core/documents/terraform-import.ts';
import { isNamedLikeSecret } from '../../../core/secrets/secret-words.ts';
import { INDEXES } from './configuration.ts';
import type { Instance, LiveImport } from './document.ts';

/** Gives each secret of a playbook a name of its own. */
export class VariableNames {
  readonly #taken = new Set<string>();

  /** `owner` is the name of Terraform's block. The result makes the variable a secret, wherever a playbook uses it. */
  add(owner: string, field: string): string {
    const words = `${owner}_${field}`.toUpperCase().replace(/\W+/g, '_');
    const base = isNamedLikeSecret(words) ? words : `${words.replace(/KMS|SECRET_MANAGER/g, 'KEY')}_SECRET_VALUE`;
    let name = base;
    for (let count = 2; this.#taken.has(name); count++) name = `${base}_${count}`;
    this.#taken.add(name);
    return name;
  }
}

/** The start of a variable's name in a part. Two calls of one module may leave apart, and must not share a password. */
export function ownerInPart({ module, name }: Instance): string {
  return module.replace(INDEXES, '').replace(/(^|\.)module\./g, '$1') + name;
}

/** The stack that takes over a part. Null in a whole import, which leaves a secret out for every stack. */
export function stackOfPart({ document, stack }: Pick<LiveImport, 'document' | 'stack'>): string | null {
  return document.staying === undefined ? null : stack;
}

export function leftOutNote(
  place: string,
  variable: string,
  { stack, skipsStep }: Omit<LeftOutSecrets, 'variables'>,
): string {
  const edit = skipsStep ? `delete the step's "when"` : `delete the template's "if … else omit"`;
  return [
    `${skipsStep ? 'Skipped' : 'Left as it is'} in ${stack}: ${place} is secret.`,
    `Any other stack must set ${variable}, listed under expose_env.`,
    `To manage it in ${stack} too, set that there as well, and ${edit}.`,
    `A new value may need a new revision.${skipsStep ? '' : ' After that apply, omit would clear the field.'}`,
  ].join(' ');
}
