import { expression } from '../../../../core/documents/terraform-import.ts';
import type { StoredFields } from '../../../../core/documents/terraform-records.ts';
import { append, closureOf } from '../../../../core/graph.ts';
import { lastId } from '../../../../core/text/last-part.ts';
import {
  isJsonObject,
  type Json,
  mapMembers,
  textAt,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { type Attributes, LATE, late, type TranslatedStep } from '../../definition/terraform-attributes.ts';
import { IAM_TYPE } from '../../services/iam/terraform-grants.ts';
import { projectOf } from '../../tables/names.ts';
import { GIVEN_IDS, NAME_PREFIXES, NAMED_WITH_HOST, TYPES, terraformRulesOf, WRITTEN_TYPES } from '../service-rules.ts';
import { givenAccounts } from './google-service-accounts.ts';

// A step has its own name as a literal. Other resources' names, and the values that Google gave them, become
// references.

export interface Translated {
  readonly instance: Instance;
  readonly position: number;
  readonly attributes: Attributes;
  readonly steps: readonly TranslatedStep[];
}

/** A resource as `drift` compares it. */
export interface Compared extends Translated {
  /** By a step's suffix: the paths, without list positions, at which it has sensitive values in clear. */
  readonly sensitive?: ReadonlyMap<string | undefined, readonly string[]>;
  /** By a step's suffix: the values that it hides. */
  readonly secrets?: ReadonlyMap<string | undefined, StoredFields['secrets']>;
}

/** Attributes that take a resource's name and nothing else. Others may have text around a reference. */
const TAKES_NAME =
  /(^|_)(parent|folder|projects?|(sub)?networks?|name|id|url|link|role|topic|subscription|bucket|secret|repository|router|zone|key|ring|policy|target|ips|address|resources|levels|channels|checks|service|map|certificates|group|instance|gateway|tunnel|connector|template|vpc)$|^tag_value$/;
const TAKES_MEMBER = /(^|_)(members?|identities)$/;
const NAMING = /^(|id|name|self_link|number|folder_id)$/;

const ruleOf = ({ type }: Pick<Instance, 'type'>) => TYPES.get(type.replace(/^google_/, '')) ?? {};
const writtenTypeOf = ({ type }: Instance) => WRITTEN_TYPES.get(type.replace(/^google_/, ''));

function isAccount(instance: Instance): boolean {
  return (writtenTypeOf(instance) ?? ruleOf(instance)).isAccount === true;
}

/** A service account's address; empty if Google assigns it. */
const addressIn = ({ input }: TranslatedStep) => lastId(textAt(input, 'name'));

/**
 * The value of the attribute `key` in a plan, given that it refers to this attribute of the target. Null if that is
 * uncertain.
 */
export function plannedValue(target: Translated, attribute: string, key: string, type: string): string | null {
  const { instance, position } = target;
  const [step] = target.steps;
  if (step === undefined || step.suffix !== undefined) return null;
  const { beforeId = '', memberIn } = ruleOf(instance);
  const name = textAt(step.input, 'name') || beforeId + late(position, 'name');
  if (TAKES_MEMBER.test(key) || /(service_accounts?|email)$/.test(key))
    return ['', 'email', 'member', memberIn?.attribute].includes(attribute)
      ? plannedAccount(target, step, TAKES_MEMBER.test(key))
      : null;
  if (key === 'project') return textAt(step.input, 'project_id') || (attribute === key && projectOf(name)) || null;
  if (!NAMING.test(attribute) || /^(display_name|short_name|friendly_name|dns_name)$/.test(key)) return null;
  return plannedName(target, step, name, { key, type });
}

function plannedAccount({ instance, position }: Translated, step: TranslatedStep, isMember: boolean): string | null {
  const { memberIn } = ruleOf(instance);
  if (memberIn !== undefined) return isMember ? late(position, memberIn.field) : null;
  if (!isAccount(instance)) return null;
  const email = addressIn(step) || late(position, 'email');
  return isMember ? `serviceAccount:${email}` : email;
}

/** The target's `name` in the form that the attribute `key` of a resource of `type` takes. */
function plannedName(
  { instance, position }: Translated,
  step: TranslatedStep,
  name: string,
  { key, type }: { key: string; type: string },
): string | null {
  const host = `${step.action.replace(/\..*/, '')}.googleapis.com/`;
  if (NAMED_WITH_HOST.includes(key)) return 'name' in step.input ? host + withoutPrefix(name) : null;
  // Outside of grants, an attribute such as `account_id` is the resource's own id.
  const isOwnId = key.endsWith('_id') && key !== 'folder_id' && !IAM_TYPE.test(type);
  if (isOwnId || !TAKES_NAME.test(key)) return null;
  // `bucket = "logs-${google_project.x.number}"` names no project.
  const isContainer = 'project_id' in step.input || writtenTypeOf(instance)?.container !== undefined;
  if (isContainer && !/(^|_)(parent|folder|folder_id|projects?|resources|target)$/.test(key)) return null;
  const prefix = key === ruleOf({ type }).takesFullName ? `//${host}` : '';
  if (!('project_id' in step.input)) return prefix + name;
  const needsNumber = prefix !== '' || key === 'projects' || key === 'resources';
  return `${prefix}projects/${needsNumber ? late(position, 'projectNumber') : step.input['project_id']}`;
}

function withoutPrefix(name: string): string {
  const { prefix = '' } = NAME_PREFIXES.find((one) => name.startsWith(one.prefix)) ?? {};
  return name.slice(prefix.length);
}

/** The inputs that stay literal: those that must be known before the apply, and free text. */
const LITERAL = /^(role|display_?name|description|title|labels|auditLogConfigs)$/i;
const PROJECT_INPUT = /^(project|project_id|host_project)$/;
const GIVEN_ID = new RegExp(GIVEN_IDS.map(({ source }) => source).join('|'), 'g');

/** The inputs that say which resource a step is about. A plan needs them before anything exists. */
const IDENTIFYING = /^(name|parent|resource|secret)$/;
const GIVEN_ADDRESSES = ['address', 'host', 'uri'];
const IS_ADDRESS = /^(\d+\.){3}\d+$|^([\da-f]*:){2,}[\da-f]*$|^https:|\/serviceAttachments\//;
/** An IPv4 address, or the origin of a URL that has a host name, inside a text. */
const ADDRESS_IN_TEXT = /(?<![\w.])(\d+\.){3}\d+(?!\.?\w)|https:\/\/[a-z][\w-]*(\.[\w-]+)+/g;

/** Replaces names and ids with references to the steps of their resources. */
export class References {
  readonly #all: ReadonlyMap<number, Translated>;
  readonly #given = new Map<string, string>();
  readonly #projects = new Map<string, string>();
  /** Names and addresses, which stay literal where a reference would close a cycle or could mean two resources. */
  readonly #named = new Map<string, { readonly position: number; readonly field: string }[]>();
  readonly #edges = new Map<string, string[]>();
  /** By address: the resources that Google gave this account, each with its reference. */
  readonly #accounts = new Map<string, { readonly instance: Instance; readonly reference: string }[]>();
  readonly #dependenciesOf: (instance: Instance) => readonly Instance[];

  constructor(all: readonly Translated[], dependenciesOf: (instance: Instance) => readonly Instance[]) {
    this.#dependenciesOf = dependenciesOf;
    this.#all = new Map(all.map((one) => [one.position, one]));
    for (const { instance, position, attributes, steps } of all) {
      const [step] = steps;
      if (step === undefined || step.suffix !== undefined) continue;
      const add = (key: string, field: string, prefix = '') => {
        const id = attributes.values[key];
        const text = String(id).includes('/') ? String(id) : prefix + id;
        if (typeof id === 'string' && id !== '') this.#given.set(text, late(position, field));
      };
      const { beforeId, memberIn } = ruleOf(instance);
      if (writtenTypeOf(instance)?.container === 'project') {
        this.#projects.set(textAt(step.input, 'project_id'), late(position, 'projectId'));
        add('number', 'projectNumber');
      } else if (beforeId !== undefined) add('name', 'name');
      else if (isAccount(instance)) {
        if (addressIn(step) === '') add('email', 'email');
        else this.#given.set(addressIn(step), late(position, 'email'));
      } else if ('parent' in step.input)
        for (const key of ['id', 'name']) add(key, 'name', `${step.action.split('.').at(-2)}/`);
      else if (memberIn !== undefined) add(memberIn.attribute, memberIn.field);
      for (const [text, field] of resultsOf(step, attributes)) append(this.#named, text, { position, field });
      for (const [address, field] of givenAccounts(instance, step))
        append(this.#accounts, address, { instance, reference: late(position, field) });
    }
  }

  /** Resources may share an account, and may need its grants first. So only Terraform's dependencies are referred to. */
  #byAccount(value: string, position: number): string | null {
    const address = this.#accounts.has(value) ? value : value.replace(/^serviceAccount:/, '');
    const [owners, user] = [this.#accounts.get(address), this.#all.get(position)?.instance];
    if (owners === undefined || user === undefined || this.#given.has(address)) return null;
    const earlier = this.#dependenciesOf(user);
    const owner = owners.find(({ instance }) => earlier.includes(instance));
    return owner === undefined ? null : value.slice(0, -address.length) + owner.reference;
  }

  #byName(value: string, path: readonly string[], { action, input }: TranslatedStep, position: number): string | null {
    const key = path.at(-1) ?? '';
    const { prefix = '' } = NAME_PREFIXES.find(({ leftOutIn }) => leftOutIn.test(key)) ?? {};
    const [target, other] = this.#named.get(prefix + value) ?? [];
    if (target === undefined || other !== undefined || IDENTIFYING.test(path[0] ?? '')) return null;
    const named = terraformRulesOf(this.#all.get(target.position)?.steps[0]?.action ?? '').nameResult;
    if (named?.isForOwnApi && named.field === target.field && named !== terraformRulesOf(action).nameResult)
      return null;
    const isOwnPart = value.startsWith(`${input['name']}/`);
    if (isOwnPart || closureOf([String(target.position)], this.#edges).has(String(position))) return null;
    append(this.#edges, String(position), String(target.position));
    return late(target.position, target.field);
  }

  /** A text may have the same address by chance. So only Terraform's dependencies are referred to. */
  #withAddresses(text: string, path: readonly string[], step: TranslatedStep, position: number): string {
    const user = this.#all.get(position)?.instance;
    return text.replace(ADDRESS_IN_TEXT, (address) => {
      const [target] = this.#named.get(address) ?? [];
      const owner = target && this.#all.get(target.position)?.instance;
      const isUsed = user !== undefined && owner !== undefined && this.#dependenciesOf(user).includes(owner);
      return (isUsed && this.#byName(address, path, step, position)) || address;
    });
  }

  /** The keys of a step's tool. References have the Terraform address of their target. */
  toolOf(step: TranslatedStep, position: number): ValueObject {
    const { action, tool, input, suffix } = step;
    const isOwn = (value: string) => suffix === undefined && value.includes(`${LATE}${position}.`);
    const isGrant = /binding$|\.bindings\./.test(action);
    const link = (value: Json, path: readonly string[]): Value => {
      if (Array.isArray(value)) return value.map((item) => link(item, path));
      if (isJsonObject(value)) return mapMembers(value, (item, key) => link(item, [...path, key]));
      if (typeof value !== 'string') return value;
      const isLiteral = path.some((key) => LITERAL.test(key) || (isGrant && key === 'condition'));
      const marked = isLiteral
        ? value
        : (this.#byName(value, path, step, position) ??
          this.#byAccount(value, position) ??
          this.#withAddresses(this.#marked(value, path[0] ?? ''), path, step, position));
      return this.#valueOf(isOwn(marked) ? value : marked);
    };
    return { action: `google.${action}`, ...mapMembers({ ...tool, input }, (value) => link(value, [])) };
  }

  #marked(value: string, key: string): string {
    if (PROJECT_INPUT.test(key)) return this.#projects.get(value) ?? value;
    const [, prefix = '', email = ''] = /^(serviceAccount:)(.+)/.exec(value) ?? [];
    if (this.#given.has(email)) return prefix + this.#given.get(email);
    const whole = /^\d+$/.test(value) ? undefined : this.#given.get(value);
    const marked = whole ?? value.replace(GIVEN_ID, (id) => this.#given.get(id) ?? id);
    // URNs name a project by its id.
    return /^(name|resource|secret)$/.test(key) ? marked.replace(`.projectNumber${LATE}`, `.projectId${LATE}`) : marked;
  }

  #valueOf(marked: string): Value {
    if (!marked.includes(LATE)) return marked;
    const parts = marked.split(LATE).map((piece, index) => {
      if (index % 2 === 0) return piece;
      if (piece.startsWith('env.')) return expression(piece);
      const [position, field] = piece.split(/\.(.*)/);
      return { address: this.#all.get(Number(position))?.instance.address ?? '', path: `resource.${field}` };
    });
    return unknownOf(parts.filter((part) => part !== ''));
  }
}

/** The strings by which others name a resource, each with the field of its result that gives it. */
function resultsOf({ action, input }: TranslatedStep, { values }: Attributes): (readonly [string, string])[] {
  const addresses = [
    ...GIVEN_ADDRESSES.map((key) => [String(key in input ? '' : values[key]), key] as const),
    ...(terraformRulesOf(action).addresses?.(values) ?? []),
  ].filter(([text]) => IS_ADDRESS.test(text));
  const name = textAt(input, 'name');
  const { field, kinds } = terraformRulesOf(action).nameResult ?? {};
  const isAnswered = field !== undefined && kinds?.test(action.replace(/\.ensure$/, '')) !== false;
  return name !== '' && isAnswered ? [...addresses, [name, field]] : addresses;
}
