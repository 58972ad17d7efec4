import { append } from '../../../core/graph.ts';
import type { Translation, TranslationStep, Translator } from '../../../core/inventory.ts';
import { type Attribute, Attributes, LATE, Untranslatable, WHY } from './attributes.ts';
import { Configuration, type Target } from './configuration.ts';
import { type Instance, readDocument, type TerraformDocument } from './document.ts';
import { plannedValue, References, type Translated } from './references.ts';
import { stepsOf } from './steps.ts';
import { attributesOf } from './values.ts';

const PREFIX = 'google_';
const LATE_VALUES = new RegExp(`${LATE}.*?${LATE}`, 'g');

/** Reads the output of `terraform show -json`. Throws DiagnosticError for any other text. */
export function terraformTranslator(text: string, path: string): Translator {
  const document = readDocument(text, path);
  const configuration = new Configuration(document);
  return (refusals) => translateAll(document, configuration, refusals);
}

/** Translates every resource once. A resource that another one refers to is translated first. */
function translateAll(
  { instances, leaving, secrets, isPlan }: TerraformDocument,
  configuration: Configuration,
  refusals: ReadonlyMap<string, string>,
): Translation {
  const translated = new Map<Instance, Translated>();
  const grants = new Set<string>();
  const all = instances.map(translate);
  const references = new References(all);
  const omitted = new Map(Object.values<string>(WHY).map((why) => [why, why === WHY.leaving ? [...leaving] : []]));
  for (const { instance, attributes } of all)
    for (const { why, detail } of attributes.omissions)
      append(omitted, why, instance.address + (detail && `: ${detail.replace(LATE_VALUES, '(known after apply)')}`));
  const leftOut = [...omitted]
    .filter(([, what]) => what.length > 0)
    .map(([why, what]) => ({ why, what: [...new Set(what)].map(secrets.redact) }));
  return { source: isPlan ? 'plan' : 'state', steps: all.flatMap(written), leftOut };

  function translate(instance: Instance): Translated {
    const known = translated.get(instance);
    if (known !== undefined) return known;
    // Stays if the translation fails. It also stops a cycle of references.
    const placeholder = { instance, position: translated.size, attributes: new Attributes({}), steps: [] };
    translated.set(instance, placeholder);
    try {
      if (!instance.type.startsWith(PREFIX)) throw new Untranslatable(WHY.foreign, '');
      if (instance.isData) throw new Untranslatable(WHY.data, '');
      const attributes = read(instance);
      const steps = stepsOf(instance.type.slice(PREFIX.length), attributes, grants).filter(({ suffix }) => {
        const problem = refusals.get(keyOf(instance, suffix));
        if (problem !== undefined) attributes.omit(WHY.refused, problem);
        return problem === undefined;
      });
      translated.set(instance, { ...placeholder, attributes, steps });
    } catch (error) {
      if (!(error instanceof Untranslatable)) throw error;
      placeholder.attributes.omit(error.why, error.message);
    }
    return translated.get(instance) ?? placeholder;
  }

  function read(instance: Instance): Attributes {
    const referenceTo = (target: Target, key: string): Attribute => {
      const isPolicy = key === 'policy_data' && target.instance.type === 'google_iam_policy' && !instance.isData;
      if (isPolicy) return read(target.instance).values;
      return plannedValue(translate(target.instance), target.attribute, key, instance.type);
    };
    return attributesOf(instance, { configuration, secrets, referenceTo });
  }

  function written({ instance, position, steps }: Translated): TranslationStep[] {
    const { address, module, type, name, index } = instance;
    return steps.map((step) => ({
      key: keyOf(instance, step.suffix),
      names: ['', type.slice(PREFIX.length)].map((word) =>
        secrets.redact([module.replace(/(^|\.)module\./g, ' '), word, name, index, step.suffix].join(' ').trim()),
      ),
      origin: secrets.redact(address),
      section: secrets.redact(module.slice(0, -1)) || 'Root module',
      tool: { provider: 'google', ...references.toolOf(step, position) },
      after: configuration.dependenciesOf(instance).map((group) => group.map((other) => other.address)),
    }));
  }
}

function keyOf({ address }: Instance, suffix: string | undefined): string {
  return suffix === undefined ? address : `${address} ${suffix}`;
}
