import { isJsonObject, type Json, textAt, unknownOf, type Value, type ValueObject } from '../../../core/value.ts';
import { type Attributes, LATE, late, mapValues, type TranslatedStep } from './attributes.ts';
import type { Instance } from './document.ts';
import { IAM_TYPE } from './iam.ts';

// Names that people choose stay literal, because infra orders steps by them. Ids that Google gives become references.

export interface Translated {
  readonly instance: Instance;
  readonly position: number;
  readonly attributes: Attributes;
  readonly steps: readonly TranslatedStep[];
}

/** Attributes that take a resource's name and nothing else. Others may have text around a reference. */
const TAKES_NAME =
  /(^|_)(parent|folder|projects?|(sub)?networks?|name|id|url|link|role|topic|subscription|bucket|secret|repository|router|zone|key|ring|policy|target|ips|address|resources|levels|channels|checks|service|map|certificates|group|instance|gateway|tunnel|connector)$|^tag_value$/;
const NAMING = /^(|id|name|self_link|number|folder_id)$/;

/** The value of the attribute `key` in a plan, given that it refers to this attribute of the target. Null: uncertain. */
export function plannedValue(target: Translated, attribute: string, key: string, type: string): string | null {
  const { instance, position } = target;
  const [step] = target.steps;
  if (step === undefined || step.suffix !== undefined) return null;
  // Compute answers a bare id as the name.
  const collection = instance.type === 'google_compute_firewall_policy' ? 'locations/global/firewallPolicies/' : '';
  const name = textAt(step.input, 'name') || collection + late(position, 'name');
  const isMember = /(^|_)(members?|identities)$/.test(key);
  if (isMember || /(service_accounts?|email)$/.test(key)) {
    if (!['', 'email', 'member', 'writer_identity'].includes(attribute)) return null;
    if (step.action === 'logging.sinks.ensure') return isMember ? late(position, 'writerIdentity') : null;
    if (!/serviceAccounts|serviceIdentities/.test(step.action)) return null;
    const email = 'name' in step.input ? name.replace(/.*\//, '') : late(position, 'email');
    return isMember ? `serviceAccount:${email}` : email;
  }
  if (key === 'project')
    return textAt(step.input, 'project_id') || (attribute === key && /^projects\/([^/]+)/.exec(name)?.[1]) || null;
  if (!NAMING.test(attribute) || /^(display|short|friendly|dns)_name$/.test(key)) return null;
  const host = `${step.action.replace(/\..*/, '')}.googleapis.com/`;
  if (key === 'destination') return 'name' in step.input ? host + name.replace(/^b\//, '') : null;
  // Outside of grants, an attribute such as `account_id` is the resource's own id.
  const isOwnId = key.endsWith('_id') && key !== 'folder_id' && !IAM_TYPE.test(type);
  if (isOwnId || !TAKES_NAME.test(key)) return null;
  // `bucket = "logs-${google_project.x.number}"` names no project.
  const isContainer = 'project_id' in step.input || instance.type === 'google_folder';
  if (isContainer && !/(^|_)(parent|folder|folder_id|projects?|resources|target)$/.test(key)) return null;
  const prefix = key === 'parent' && type.endsWith('tag_binding') ? `//${host}` : '';
  if (!('project_id' in step.input)) return prefix + name;
  const needsNumber = prefix !== '' || key === 'projects' || key === 'resources';
  return `${prefix}projects/${needsNumber ? late(position, 'projectNumber') : step.input['project_id']}`;
}

/** Inputs that must be known beforehand, and free text. */
const LITERAL = /^(role|display_?name|description|title|labels|auditLogConfigs)$/i;
const PROJECT_INPUT = /^(project|project_id|host_project)$/;
const GIVEN_ID =
  /\b(?:folders|tagKeys|tagValues|accessPolicies)\/\d+\b|(?<=firewallPolicies\/|projects\/|serviceAccount:(?:service-)?)\d+\b/g;

/** Replaces the ids that Google gave with references to the steps of their resources. */
export class References {
  readonly #all: ReadonlyMap<number, Translated>;
  readonly #given = new Map<string, string>();
  readonly #projects = new Map<string, string>();

  constructor(all: readonly Translated[]) {
    this.#all = new Map(all.map((one) => [one.position, one]));
    for (const { instance, position, attributes, steps } of all) {
      const [step] = steps;
      if (step === undefined || step.suffix !== undefined) continue;
      const add = (key: string, field: string, prefix = '') => {
        const id = attributes.values[key];
        if (typeof id === 'string' && id !== '')
          this.#given.set(id.includes('/') ? id : prefix + id, late(position, field));
      };
      if (instance.type === 'google_project') {
        this.#projects.set(textAt(step.input, 'project_id'), late(position, 'projectId'));
        add('number', 'projectNumber');
      } else if (instance.type === 'google_compute_firewall_policy') add('name', 'name');
      else if (instance.type === 'google_project_service_identity') add('email', 'email');
      else if ('parent' in step.input)
        for (const key of ['id', 'name']) add(key, 'name', `${step.action.split('.').at(-2)}/`);
      else add('writer_identity', 'writerIdentity');
    }
  }

  /** The keys of a step's tool. References have the Terraform address of their target. */
  toolOf({ action, tool, input, suffix }: TranslatedStep, position: number): ValueObject {
    const isOwn = (value: string) => suffix === undefined && value.includes(`${LATE}${position}.`);
    const isGrant = /binding$|\.bindings\./.test(action);
    const link = (value: Json, path: readonly string[]): Value => {
      if (Array.isArray(value)) return value.map((item) => link(item, path));
      if (isJsonObject(value)) return mapValues(value, (item, key) => link(item, [...path, key]));
      if (typeof value !== 'string') return value;
      const isLiteral = path.some((key) => LITERAL.test(key) || (isGrant && key === 'condition'));
      const marked = isLiteral ? value : this.#marked(value, path[0] ?? '');
      return this.#valueOf(isOwn(marked) ? value : marked);
    };
    return { action: `google.${action}`, ...mapValues({ ...tool, input }, (value) => link(value, [])) };
  }

  #marked(value: string, key: string): string {
    if (PROJECT_INPUT.test(key)) return this.#projects.get(value) ?? value;
    const [, prefix = '', email = ''] = /^(serviceAccount:)(.+)/.exec(value) ?? [];
    if (this.#given.has(email)) return prefix + this.#given.get(email);
    const whole = /^\d+$/.test(value) ? undefined : this.#given.get(value);
    const marked = whole ?? value.replace(GIVEN_ID, (id) => this.#given.get(id) ?? id);
    // URNs name a project by its id.
    return key === 'name' || key === 'resource' ? marked.replace(`.projectNumber${LATE}`, `.projectId${LATE}`) : marked;
  }

  #valueOf(marked: string): Value {
    if (!marked.includes(LATE)) return marked;
    const parts = marked.split(LATE).map((piece, index) => {
      if (index % 2 === 0) return piece;
      const [position, field] = piece.split('.');
      return { address: this.#all.get(Number(position))?.instance.address ?? '', path: `resource.${field}` };
    });
    return unknownOf(parts.filter((part) => part !== ''));
  }
}
