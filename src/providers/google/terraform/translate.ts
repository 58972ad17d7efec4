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
  return (refused) => new Pass(document, configuration, refused).run();
}

/** Translates every resource once. A resource that another one refers to is translated first. */
class Pass {
  readonly #document: TerraformDocument;
  readonly #configuration: Configuration;
  readonly #refused: ReadonlyMap<string, string>;
  readonly #translated = new Map<Instance, Translated>();
  readonly #grants = new Set<string>();

  constructor(document: TerraformDocument, configuration: Configuration, refused: ReadonlyMap<string, string>) {
    this.#document = document;
    this.#configuration = configuration;
    this.#refused = refused;
  }

  run(): Translation {
    const { instances, leaving, secrets, isPlan } = this.#document;
    const all = instances.map((instance) => this.#translate(instance));
    const leftOut = new Map<string, string[]>(
      Object.values(WHY).map((why) => [why, why === WHY.leaving ? [...leaving] : []]),
    );
    for (const { instance, attributes } of all)
      for (const { why, detail } of attributes.omissions)
        append(leftOut, why, instance.address + (detail && `: ${detail.replace(LATE_VALUES, '(known after apply)')}`));
    const references = new References(all);
    return {
      source: isPlan ? 'plan' : 'state',
      steps: all.flatMap((one) => this.#written(one, references)),
      leftOut: [...leftOut].flatMap(([why, what]) =>
        what.length === 0 ? [] : { why, what: [...new Set(what)].map((item) => secrets.redact(item)) },
      ),
    };
  }

  #translate(instance: Instance): Translated {
    const known = this.#translated.get(instance);
    if (known !== undefined) return known;
    // A placeholder until the translation succeeds. It also stops a cycle of references.
    const omitted = { instance, position: this.#translated.size, attributes: new Attributes({}), steps: [] };
    this.#translated.set(instance, omitted);
    try {
      if (!instance.type.startsWith(PREFIX)) throw new Untranslatable(WHY.foreign, '');
      if (instance.isData) throw new Untranslatable(WHY.data, '');
      const attributes = this.#attributesOf(instance);
      const steps = stepsOf(instance.type.slice(PREFIX.length), attributes, this.#grants).filter(({ suffix }) => {
        const problem = this.#refused.get(keyOf(instance, suffix));
        if (problem !== undefined) attributes.omit(WHY.refused, problem);
        return problem === undefined;
      });
      this.#translated.set(instance, { ...omitted, attributes, steps });
    } catch (error) {
      if (!(error instanceof Untranslatable)) throw error;
      omitted.attributes.omit(error.why, error.message);
    }
    return this.#translated.get(instance) ?? omitted;
  }

  #attributesOf(instance: Instance): Attributes {
    const referenceTo = (target: Target, key: string): Attribute => {
      const isPolicy = key === 'policy_data' && target.instance.type === 'google_iam_policy' && !instance.isData;
      if (isPolicy) return this.#attributesOf(target.instance).values;
      return plannedValue(this.#translate(target.instance), target.attribute, key, instance.type);
    };
    return attributesOf(instance, { configuration: this.#configuration, secrets: this.#document.secrets, referenceTo });
  }

  #written({ instance, position, steps }: Translated, references: References): TranslationStep[] {
    const { address, module, type, name, index } = instance;
    const { secrets } = this.#document;
    return steps.map((step) => ({
      key: keyOf(instance, step.suffix),
      names: ['', type.slice(PREFIX.length)].map((word) =>
        secrets.redact([module.replace(/(^|\.)module\./g, ' '), word, name, index, step.suffix].join(' ').trim()),
      ),
      origin: secrets.redact(address),
      section: secrets.redact(module.slice(0, -1)) || 'Root module',
      tool: { provider: 'google', ...references.toolOf(step, position) },
      after: this.#configuration.dependenciesOf(instance).map((group) => group.map((other) => other.address)),
    }));
  }
}

function keyOf({ address }: Instance, suffix: string | undefined): string {
  return suffix === undefined ? address : `${address} ${suffix}`;
}
