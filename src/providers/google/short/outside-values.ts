// The values that the steps of a Terraform import take from outside: from data sources, and from resources that stay.

import { lastId } from '../../../core/text/last-part.ts';
import { textAt } from '../../../core/values/value.ts';
import type { Instance, TerraformDocument } from '../../kit/terraform/document.ts';
import { IAM_TYPE } from '../services/iam/terraform-grants.ts';

export interface Outside {
  /** The imported stack. */
  readonly stack: string | null;
  readonly isPart: boolean;
  /** By a project's number: its id. */
  readonly projects: ReadonlyMap<string, string>;
  /** Every project that has a resource of the document. */
  readonly projectIds: readonly string[];
  readonly staying: readonly StayingResource[];
}

export interface StayingResource {
  /** Its Terraform address. */
  readonly origin: string;
  /** The name for its variable: `bucket_assets`. */
  readonly variable: string;
  readonly type: string;
  readonly project: string;
  /** The last piece of its name. */
  readonly id: string;
  /** Its names and addresses that no project's id predicts. */
  readonly given: readonly string[];
}

export const NOTHING_OUTSIDE: Outside = {
  stack: null,
  isPart: false,
  projects: new Map(),
  projectIds: [],
  staying: [],
};

/** The types that give one of Google's own accounts, whose address has the number of their `project`. */
const GIVES_AGENT = /^google_(project_service_identity|\w+_(project|default)_service_account)$/;
const NUMBER_IN_AGENT = /^(?:service-|bq-|project-)?(\d{6,})(?:-compute)?@/;
const NUMBER_IN_URL = /-(\d{6,})\.[\w-]+\.run\.app$/;

const NAMING = /^(id|name|host|uri|(\w+_ip_|ip_)?address|(\w+_)?(email|email_address|identity|service_account))$/;
const GIVEN = [
  /^(\d+\.){3}\d+$/,
  /^https:\/\/[\w-]+\.a\.run\.app$/,
  /^(folders|organizations|billingAccounts|tagKeys|tagValues|accessPolicies|groups)\/[^\s:]+$/,
  /^projects\/.*\/.*\/\d{6,}$/,
  /^[\w-]+@gcp-sa-[\w.-]+$/,
];

export function outsideOf({ instances, staying, secrets }: TerraformDocument, stack: string | null): Outside {
  const ofGoogle = (all: readonly Instance[]) => all.filter(({ type }) => type.startsWith('google_'));
  const [moving, kept] = [ofGoogle(instances), ofGoogle(staying ?? [])];
  // A project that moves has a step of its own, which gives its number.
  const withStep = new Set(moving.filter(({ type, isData }) => type === 'google_project' && !isData).map(projectIn));
  const projects = [...moving.filter(({ isData }) => isData), ...kept]
    .map((one) => [numberIn(one), projectIn(one)] as const)
    .filter(([number, id]) => /^\d+$/.test(number) && /^[a-z]/.test(id) && !withStep.has(id))
    .filter(([, id]) => secrets.redact(id) === id);
  return {
    stack,
    isPart: staying !== undefined,
    projects: new Map(projects),
    projectIds: [...new Set([...moving, ...kept].map(projectIn))].filter(Boolean),
    staying: kept
      .filter(({ type, isData }) => !isData && !IAM_TYPE.test(type.replace(/^google_/, '')))
      .map((one) => stayingOf(one, secrets.redact)),
  };
}

function projectIn({ type, values }: Instance): string {
  return lastId(textAt(values, type === 'google_project' ? 'project_id' : 'project'));
}

function numberIn({ type, values }: Instance): string {
  if (type === 'google_project') return textAt(values, 'number');
  if (type === 'google_cloud_run_v2_service') return NUMBER_IN_URL.exec(textAt(values, 'uri'))?.[1] ?? '';
  const address = textAt(values, 'email') || textAt(values, 'email_address');
  return (GIVES_AGENT.test(type) && NUMBER_IN_AGENT.exec(address)?.[1]) || '';
}

function stayingOf(instance: Instance, redact: (text: string) => string): StayingResource {
  const { address, type, name, values } = instance;
  const texts = Object.keys(values)
    .filter((key) => NAMING.test(key))
    .map((key) => textAt(values, key).replace(/^serviceAccount:/, ''));
  return {
    origin: redact(address),
    variable: `${type.replace(/.*_/, '')}_${redact(name)}`.replace(/[\W_]+/g, '_'),
    type,
    project: projectIn(instance),
    id: lastId(textAt(values, 'id') || textAt(values, 'name')),
    given: [...new Set(texts.filter((text) => GIVEN.some((form) => form.test(text))))],
  };
}
