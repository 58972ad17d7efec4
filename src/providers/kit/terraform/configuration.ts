import { append } from '../../../core/graph.ts';
import type { Json } from '../../../core/values/value.ts';
import type { Instance, TerraformDocument } from './document.ts';
import { memberOrNull, nonEmptyTextsIn, objectsIn } from './json.ts';

// A plan's `configuration` has the references of each expression, but neither its text nor any `locals`.

export interface Target {
  readonly instance: Instance;
  /** '' if the plan does not say, as for `google_folder.team[each.key].name`. */
  readonly attribute: string;
}

/** The resource or module call in which an expression stands. */
interface Scope {
  readonly module: string;
  readonly block: Json;
  readonly index: Json;
}

const INDEX = String.raw`\[(?:\d+|"(?:[^"\\]|\\.)*")\]`;
export const INDEXES = new RegExp(INDEX, 'g');
const LAST_CALL = new RegExp(String.raw`module\.([^.[]+)(${INDEX})?\.$`);
const REFERENCE = new RegExp(String.raw`^((?:data\.)?[^.[]+\.[^.[]+)(${INDEX})?(?:\.([^.[]+))?`);
const ITERATOR = /^(each|count)\./;
const MOST_HOPS = 32;

export class Configuration {
  readonly #document: TerraformDocument;
  readonly #byBlock = new Map<string, Instance[]>();
  /** By the addresses that `depends_on` uses: blocks and modules, without indexes. */
  readonly #byDependency = new Map<string, Instance[]>();
  readonly #blocks = new Map<string, Json>();

  constructor(document: TerraformDocument) {
    this.#document = document;
    for (const instance of document.instances) {
      const module = instance.module.replace(INDEXES, '');
      append(this.#byBlock, instance.module + instance.block, instance);
      append(this.#byDependency, module + instance.block, instance);
      for (const call of module.matchAll(/module\.[^.]+/g))
        append(this.#byDependency, module.slice(0, call.index + call[0].length), instance);
    }
    for (const module of new Set(document.instances.map((one) => one.module)))
      for (const block of objectsIn(memberOrNull(this.#moduleAt(module), 'resources')))
        this.#blocks.set(module + nonEmptyTextsIn(block['address'] ?? null), block);
  }

  expressionsOf(instance: Instance): Json {
    return memberOrNull(this.#scopeOf(instance).block, 'expressions');
  }

  /** The provider block's `project`, `region` or `zone`. */
  providerSetting(instance: Instance, key: string): Json {
    const [provider = 'google'] = nonEmptyTextsIn(memberOrNull(this.#scopeOf(instance).block, 'provider_config_key'));
    const all = memberOrNull(this.#document.configuration, 'provider_config');
    const block = memberOrNull(all, provider) ?? memberOrNull(all, provider.replace(/.*:/, ''));
    const [module] = nonEmptyTextsIn(memberOrNull(block, 'module_address'));
    return this.#constant(memberOrNull(block, 'expressions', key), module === undefined ? '' : `${module}.`);
  }

  /** The instances of each block or module that this one depends on. */
  dependenciesOf(instance: Instance): (readonly Instance[])[] {
    const addresses = [...instance.dependsOn];
    for (let scope: Scope | null = this.#scopeOf(instance); scope !== null; scope = this.#callOf(scope.module))
      for (const address of nonEmptyTextsIn(memberOrNull(scope.block, 'depends_on')))
        addresses.push(scope.module + address);
    const named = addresses.map((address) => this.#byDependency.get(address.replace(INDEXES, '')) ?? []);
    const used = expressionsIn(this.expressionsOf(instance)).flatMap((one) => this.targetsOf(one, instance));
    return [...named, ...used.flatMap((target) => (target === null ? [] : [[target.instance]]))];
  }

  /** Follows an expression through module variables and outputs. Null stands for a reference that can't be followed. */
  targetsOf(expression: Json, instance: Instance): (Target | null)[] {
    return this.#follow(expression, this.#scopeOf(instance), 0);
  }

  #follow(expression: Json, scope: Scope, hops: number): (Target | null)[] {
    const references = referencesOf(expression);
    const named = references.filter((one) => !ITERATOR.test(one));
    const [iterator = ''] = references.filter((one) => ITERATOR.test(one));
    if (hops > MOST_HOPS) return [null];
    if (named.length > 0)
      return named.flatMap((one) => this.#resolve(one, scope, this.#keyOf(iterator, scope), hops + 1));
    if (!iterator.startsWith('each.value')) return [];
    const sources = referencesOf(memberOrNull(scope.block, 'for_each_expression'));
    return sources
      .flatMap((one) => this.#resolve(one, scope, scope.index, hops + 1))
      .map((target) => target && { ...target, attribute: target.attribute || (iterator.split('.')[2] ?? '') });
  }

  #resolve(reference: string, scope: Scope, key: Json, hops: number): (Target | null)[] {
    const [, block = '', index = '', attribute = ''] = REFERENCE.exec(reference) ?? [];
    if (block.startsWith('var.')) {
      const call = this.#callOf(scope.module);
      return call === null ? [] : this.#follow(memberOrNull(call.block, 'expressions', block.slice(4)), call, hops);
    }
    if (block.startsWith('module.')) {
      const module = `${scope.module}${block}${index}.`;
      const output = memberOrNull(this.#moduleAt(module), 'outputs', attribute, 'expression');
      return output === null ? [null] : this.#follow(output, { module, block: null, index: null }, hops);
    }
    const all = this.#byBlock.get(scope.module + block) ?? [];
    const wanted = index === '' ? key : indexIn(index);
    const instance = all.length === 1 && index === '' ? all[0] : all.find((one) => one.index === wanted);
    return [instance === undefined ? null : { instance, attribute }];
  }

  #keyOf(iterator: string, { block, module, index }: Scope): Json {
    if (!iterator.startsWith('each.value')) return iterator === '' ? null : index;
    const elements = this.#constant(memberOrNull(block, 'for_each_expression'), module);
    const element = Array.isArray(elements) ? index : memberOrNull(elements, String(index));
    return memberOrNull(element, ...iterator.split('.').slice(2));
  }

  /** The value of a literal, or of a variable that is not sensitive. */
  #constant(expression: Json, module: string): Json {
    const name = /^var\.([\w-]+)$/.exec(referencesOf(expression).join())?.[1];
    if (name === undefined) return memberOrNull(expression, 'constant_value');
    const variable = memberOrNull(this.#moduleAt(module), 'variables', name);
    if (memberOrNull(variable, 'sensitive')) return null;
    const call = this.#callOf(module);
    if (call === null) return memberOrNull(this.#document.variables, name, 'value');
    const argument = memberOrNull(call.block, 'expressions', name);
    return argument === null ? memberOrNull(variable, 'default') : this.#constant(argument, call.module);
  }

  #scopeOf({ module, block, index }: Instance): Scope {
    return { module, index, block: this.#blocks.get(module + block) ?? null };
  }

  #moduleAt(module: string): Json {
    const call = this.#callOf(module);
    return call === null
      ? memberOrNull(this.#document.configuration, 'root_module')
      : memberOrNull(call.block, 'module');
  }

  #callOf(module: string): Scope | null {
    const match = LAST_CALL.exec(module);
    if (match === null) return null;
    const [, name = '', index = ''] = match;
    const caller = module.slice(0, match.index);
    return { module: caller, block: memberOrNull(this.#moduleAt(caller), 'module_calls', name), index: indexIn(index) };
  }
}

export function indexIn(brackets: string): Json {
  if (brackets === '') return null;
  return brackets.startsWith('["') ? brackets.slice(2, -2).replace(/\\(.)/g, '$1') : Number(brackets.slice(1, -1));
}

/** Terraform lists each reference together with its prefixes: `a.b.id`, then `a.b`. */
function referencesOf(expression: Json): string[] {
  const all = [...new Set(nonEmptyTextsIn(memberOrNull(expression, 'references')))];
  return all.filter((one) => !all.some((other) => other.startsWith(`${one}.`) || other.startsWith(`${one}[`)));
}

function expressionsIn(block: Json): Json[] {
  if (typeof block !== 'object' || block === null || 'constant_value' in block) return [];
  return 'references' in block ? [block] : Object.values(block).flatMap(expressionsIn);
}
