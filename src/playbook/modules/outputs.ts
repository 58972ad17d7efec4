import { flattened, fromReferences, joinSources, NO_SOURCES, type Sources } from '../../core/steps/result-sources.ts';
import type { Output } from '../../core/steps/step.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { eachLeaf, mapLeaves, memberAt } from '../../core/value-paths.ts';
import { isUnknown, type Value } from '../../core/values/value.ts';
import { type RenderContext, Renderer } from '../render/render.ts';
import type { Variables } from '../render/variables.ts';
import { closePayload } from '../secrets/deferred-secrets.ts';
import { TemplateError } from '../template/expression.ts';
import { withoutDecimals } from '../template/known-values.ts';
import { follow, Missing, type Path } from '../template/path-lookup.ts';
import { holdsSecret, redacted, secretsIn } from '../template/secret-propagation.ts';
import { type Entry, type MapNode, positionOf } from '../yaml/tree.ts';
import { Passing } from './lazy-values.ts';

/** The root key `outputs` of one playbook, or of one use of a module. An output that needs a skipped step is missing. */
export class Outputs {
  readonly #entries: ReadonlyMap<string, Entry>;
  readonly #context: RenderContext;
  readonly #passing: Passing;

  constructor(outputs: MapNode | null, context: RenderContext) {
    this.#entries = outputs?.entries ?? new Map();
    this.#context = context;
    this.#passing = new Passing(context, { omitsSkipped: true });
  }

  /** Every output, without its secrets. Reports their errors. */
  list(): readonly Output[] {
    const renderer = new Renderer(this.#context);
    return [...this.#entries].map(([name, { value: node }]) => {
      const passed = renderer.attempt(node, () => this.#passing.read(node, false));
      const closed = mapLeaves(withoutDecimals(passed?.value ?? null), closePayload);
      const value = redacted(closed);
      const sources = sourcesOfOutput(value, passed?.sources);
      return {
        name,
        value,
        ...(holdsSecret(closed) && { isSecret: true, secrets: secretsIn(closed) }),
        ...(passed?.needsSkipped && { needsSkipped: true }),
        ...(passed !== undefined && passed.after.length > 0 && { after: passed.after }),
        ...(sources !== NO_SOURCES && { sources }),
        source: positionOf(node),
      };
    });
  }

  /** Follows the path after `steps.<step>` for a template of the caller. Throws TemplateError. */
  lookup(step: string, [first, name, ...rest]: Path, reader: Variables) {
    const names = [...this.#entries.keys()];
    const listed = `its outputs: ${names.join(', ') || 'none'}`;
    if (first !== 'outputs') {
      const detail = `"${step}" uses a module, and only its outputs can be read.`;
      throw new TemplateError('TEMPLATE_UNDEFINED', detail, `write .outputs.<name> after the step; ${listed}`);
    }
    const read = ({ value }: Entry) => reader.take(this.#passing.read(value, reader.isTracing), rest);
    if (name === undefined) return Object.fromEntries([...this.#entries].map(([key, one]) => [key, read(one) ?? null]));
    const entry = this.#entries.get(String(name));
    if (entry === undefined)
      return new Missing(`"${step}" has no output "${name}"`, () => didYouMean(String(name), names) ?? listed);
    const value = read(entry);
    if (value === undefined)
      return new Missing(`The output "${name}" of "${step}" is omitted, or needs a skipped step`);
    return rest.length === 0 ? value : follow({ [name]: value }, [name, ...rest], 'outputs', null);
  }
}

/** A waiting template may yet omit its element of a list, which moves the later elements. */
function sourcesOfOutput(value: Value, known = NO_SOURCES): Sources {
  const sources = joinSources([known, fromReferences(value)]);
  let mayMove = false;
  eachLeaf(value, (leaf, keys) => {
    const member = leaf as Value;
    mayMove ||= isUnknown(member) && member.template !== undefined && Array.isArray(memberAt(value, keys.slice(0, -1)));
  });
  return mayMove ? flattened(sources) : sources;
}
