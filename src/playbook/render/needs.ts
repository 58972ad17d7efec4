// The variable `needs`: the outputs of the stacks that this one needs.
import { advice, infra } from '../../core/command-hints.ts';
import { shortList } from '../../core/diagnostics.ts';
import type { Rendered } from '../../core/secrets/secret.ts';
import {
  type NeededOutput,
  type NeededStack,
  type NeededStacks,
  unreadAddress,
} from '../../core/steps/needed-outputs.ts';
import type { OutputRead } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { unknownOf } from '../../core/values/value.ts';
import { TemplateError } from '../template/expression.ts';
import type { Passed } from '../template/passed-template-text.ts';
import { follow, formatPath, Missing, type Path } from '../template/path-lookup.ts';

/** Hands a value to the current template, which reads only the member at `path`. */
type Take = (passed: Passed, path?: Path) => Rendered | undefined;

const NOTHING_PUBLISHED: NeededStack = { outputs: new Map(), unlisted: { kind: 'unpublished' } };

export class Needs {
  /** The stacks of which a template has read an unknown output. */
  readonly unread = new Set<string>();
  readonly #outputsRead = new Map<string, OutputRead>();
  readonly #names: ReadonlyMap<string, string>;
  readonly #stacks: NeededStacks;

  /** `names` leads from the name that templates use to a stack. */
  constructor(names: ReadonlyMap<string, string>, stacks: NeededStacks) {
    this.#names = names;
    this.#stacks = stacks;
  }

  get outputsRead(): readonly OutputRead[] {
    return [...this.#outputsRead.values()];
  }

  #noteRead(stack: string, name: string | null): void {
    this.#outputsRead.set(`${stack} ${name ?? ''}`, { stack, name });
  }

  /** Only a need that the stack lacks is undefined. A `default` must not hide a misspelt or unpublished output. */
  lookup([first, key, output, ...rest]: Path, take: Take): Rendered | Missing {
    if (first === undefined)
      return Object.fromEntries([...this.#names.keys()].map((name) => [name, this.#outline(name, take)]));
    const name = String(first);
    if (!this.#names.has(name)) return this.#lacking(name);
    const { stack, unlisted } = this.#stackOf(name);
    if (unlisted?.kind === 'elsewhere') return this.#value(unlisted, { stack, output: null }, take);
    if (key === undefined) return this.#outline(name, take);
    if (key !== 'outputs') {
      const detail = `Only the outputs of ${formatPath(['needs', name])} can be read.`;
      throw new TemplateError('TEMPLATE_UNDEFINED', detail, `write ${formatPath(['needs', name, 'outputs', key])}`);
    }
    if (output === undefined) return this.#all(name, take);
    const value = this.#read(name, String(output), (passed) => take(passed, rest));
    if (value instanceof Missing || rest.length === 0) return value;
    return follow({ [name]: { outputs: { [output]: value } } }, [name, key, output, ...rest], 'needs', null);
  }

  /** Like `lookup`, for the search for a hint. No template gets the value, so nothing counts as read. */
  peek(path: Path): Rendered | Missing {
    return new Needs(this.#names, this.#stacks).lookup(path, ({ value }) => value);
  }

  #stackOf(name: string): NeededStack & { readonly stack: string } {
    const stack = this.#names.get(name) ?? name;
    return { stack, ...(this.#stacks.get(stack) ?? NOTHING_PUBLISHED) };
  }

  #lacking(name: string): Missing {
    const hint = () => didYouMean(name, this.#names.keys()) ?? 'add it to needs: of the stack in infra.yaml';
    return new Missing(`This stack has no need "${name}"`, hint);
  }

  /** For `needs.net is defined`, which must not fail for an output that the playbook never reads. */
  #outline(name: string, take: Take): Rendered {
    const present = [...this.#stackOf(name).outputs].filter(([, { kind }]) => kind === 'value' || kind === 'unread');
    return { outputs: Object.fromEntries(present.map(([key]) => [key, this.#read(name, key, take) as Rendered])) };
  }

  #all(name: string, take: Take): Rendered | Missing {
    const { stack, outputs, unlisted } = this.#stackOf(name);
    this.#noteRead(stack, null);
    if (outputs.size === 0 && unlisted !== undefined) return this.#value(unlisted, { stack, output: null }, take);
    const all: Record<string, Rendered> = Object.create(null);
    const hasValues = [...outputs.values()].some(({ kind }) => kind === 'value');
    for (const [output, { kind }] of outputs) {
      if (kind === 'secret' || ((kind === 'unpublished' || kind === 'skipped') && hasValues)) continue;
      const value = this.#read(name, output, take);
      if (value instanceof Missing) return value;
      all[output] = value;
    }
    return { ...all };
  }

  #read(name: string, output: string, take: Take): Rendered | Missing {
    const { stack, outputs, unlisted } = this.#stackOf(name);
    this.#noteRead(stack, output);
    const found = outputs.get(output) ?? unlisted;
    if (found !== undefined) return this.#value(found, { stack, output }, take);
    const hint = didYouMean(output, outputs.keys()) ?? `its outputs: ${shortList([...outputs.keys()]) || 'none'}`;
    throw new TemplateError('TEMPLATE_UNDEFINED', `Stack ${stack} has no output "${output}".`, hint);
  }

  #value(found: NeededOutput, wanted: Wanted, take: Take): Rendered | Missing {
    if (found.kind === 'unread') this.unread.add(wanted.stack);
    return templateValue(found, wanted, take);
  }
}

interface Wanted {
  readonly stack: string;
  /** Null: all of them. */
  readonly output: string | null;
}

function templateValue(found: NeededOutput, { stack, output }: Wanted, take: Take): Rendered | Missing {
  const what = output === null ? 'its outputs' : `the output "${output}"`;
  switch (found.kind) {
    case 'value':
      return take({ value: found.value, after: found.after ?? [], sources: found.sources }) ?? null;
    case 'unread':
      return unknownOf([{ address: unreadAddress(stack), path: formatPath(['outputs', ...(output ? [output] : [])]) }]);
    case 'elsewhere':
      return new Missing(
        `This preview has a log of its own, in which stack ${stack} has not published ${what}`,
        () => "take the value from the preview's variables: `| default(workload.<key>)`",
      );
    case 'secret': {
      const detail = `The output "${output}" of stack ${stack} is a secret, and secrets are not published.`;
      throw new TemplateError('SECRET_MISPLACED', detail, "output the secret's name, and read the secret by that name");
    }
    case 'skipped': {
      const detail = `Stack ${stack} has not published ${what}, which reads a step that is skipped.`;
      throw new TemplateError('OUTPUT_NOT_PUBLISHED', detail, 'enable that step, or give the output a default there');
    }
    case 'unpublished': {
      const hint = advice`apply that stack first: ${infra('apply', '--stack', stack)}`;
      throw new TemplateError('OUTPUT_NOT_PUBLISHED', `Stack ${stack} has not published ${what}.`, hint);
    }
  }
}
