import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import type { EnvVars } from '../../core/values/value.ts';
import { endpointOf } from './bucket-errors.ts';

export interface AwsSettings {
  readonly region: string;
  readonly isRegionOfProfile: boolean;
  /** Null for AWS itself. */
  readonly endpoint: string | null;
}

/** A nested key is written `s3.endpoint_url`. */
type Section = ReadonlyMap<string, string>;

/** Where S3's requests go. As in AWS's own tools, a variable goes before the profile, whoever supplies the keys. */
export async function awsSettings(env: EnvVars): Promise<AwsSettings> {
  const name = env['AWS_PROFILE'] || 'default';
  const [config, credentials] = await Promise.all([
    readSections(env, env['AWS_CONFIG_FILE'] || '~/.aws/config'),
    readSections(env, env['AWS_SHARED_CREDENTIALS_FILE'] || '~/.aws/credentials'),
  ]);
  const configured = config.get(`profile ${name}`) ?? (name === 'default' ? config.get(name) : undefined);
  const profile: Section = new Map([...(configured ?? []), ...(credentials.get(name) ?? [])]);
  const ofVariable = env['AWS_REGION'] || env['AWS_DEFAULT_REGION'];
  const region = ofVariable || profile.get('region') || 'us-east-1';
  if (!/^[\w-]+$/.test(region)) {
    const setting = ofVariable ? 'AWS_REGION' : `region of the AWS profile ${name}`;
    throw failure('USAGE', `${setting} must be a name such as eu-central-1.`);
  }
  const ignores = env['AWS_IGNORE_CONFIGURED_ENDPOINT_URLS'] || profile.get('ignore_configured_endpoint_urls');
  const endpoint =
    endpointOf(env['AWS_ENDPOINT_URL_S3'], 'AWS_ENDPOINT_URL_S3') ??
    endpointOf(env['AWS_ENDPOINT_URL'], 'AWS_ENDPOINT_URL') ??
    (ignores?.toLowerCase() === 'true' ? null : profileEndpoint(name, profile, config));
  return { region, isRegionOfProfile: !ofVariable && profile.has('region'), endpoint };
}

function profileEndpoint(name: string, profile: Section, config: ReadonlyMap<string, Section>): string | null {
  const servicesName = profile.get('services');
  const services = servicesName === undefined ? profile : config.get(`services ${servicesName}`);
  if (services === undefined)
    throw failure('USAGE', `The AWS profile ${name} names [services ${servicesName}], which AWS's config file lacks.`);
  const url = services.get('s3.endpoint_url') ?? profile.get('endpoint_url');
  return endpointOf(url, `endpoint_url of the AWS profile ${name}`);
}

/** A file that can't be read counts as empty, as it does for AWS's tools. */
async function readSections(env: EnvVars, path: string): Promise<ReadonlyMap<string, Section>> {
  const file = path.startsWith('~/') ? join(env['HOME'] || env['USERPROFILE'] || homedir(), path.slice(2)) : path;
  const sections = new Map<string, Section>();
  for (const { title, lines } of splitAtTitles(await readFile(file, 'utf8').catch(() => '')))
    sections.set(title, new Map([...(sections.get(title) ?? []), ...settingsIn(lines)]));
  return sections;
}

/** The lines below each `[title]`, without comments. */
function splitAtTitles(text: string) {
  const blocks: { readonly title: string; readonly lines: string[] }[] = [];
  for (const raw of text.split('\n')) {
    const line = raw.replace(/(^|\s)[#;].*/s, '');
    const [, title] = /^\[(.*)\]$/s.exec(line.trim()) ?? [];
    if (title === undefined) blocks.at(-1)?.lines.push(line);
    else blocks.push({ title: title.replace(/["']/g, '').trim().replace(/\s+/, ' '), lines: [] });
  }
  return blocks;
}

/** A key without a value is the parent of the keys that are indented below it. */
function settingsIn(lines: readonly string[]): Section {
  const settings = new Map<string, string>();
  let parent: { readonly key: string; readonly indent: number } | null = null;
  for (const line of lines) {
    const [indent, equals] = [line.search(/\S/), line.indexOf('=')];
    if (equals <= indent) continue;
    const [key, value] = [line.slice(0, equals).trim().toLowerCase(), line.slice(equals + 1).trim()];
    if (parent !== null && indent <= parent.indent) parent = null;
    if (value !== '') settings.set(parent === null ? key : `${parent.key}.${key}`, value);
    else parent ??= { key, indent };
  }
  return settings;
}
