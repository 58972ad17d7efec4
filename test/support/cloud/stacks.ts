import { expect } from 'vitest';
import type { ProviderFact } from '../../../src/core/log/facts.ts';
import type { GoogleEmulatorOptions } from '../../../src/emulator/google/server.ts';
import { encodeRow } from '../../../src/eventlog/rows/encode.ts';
import { type Cloud, ORG, openCloudInside } from './google.ts';
import { yamlText } from './playbooks.ts';

export const STACKS = `playbooks: [app.yaml]
stacks:
  dev: { workload: [envs/dev.yaml] }
  prod: { workload: [envs/prod.yaml] }
  "pr-*": { workload: [envs/dev.yaml], ephemeral: true }
`;

const LOG = '.infra/eventlog.jsonl';
const APIS = ['compute', 'pubsub', 'secretmanager', 'servicenetworking', 'sqladmin', 'storage'];

export const topic = (name: string, keys: object = {}) => ({
  step: 'topic',
  action: 'google.pubsub.topics.ensure',
  input: { name: `projects/acme-dev/topics/${name}`, labels: { of: '{{ infra.stack }}' } },
  ...keys,
});

export const bucket = (name = 'acme-{{ infra.stack }}', keys: object = {}) => ({
  step: 'bucket',
  action: 'google.storage.buckets.ensure',
  input: { name, project: '{{ workload.project }}', location: 'EU', versioning: { enabled: true } },
  ...keys,
});

/** A repository with dev, prod and previews, on a cloud that has their projects. */
export async function openStacks(
  options: Pick<GoogleEmulatorOptions, 'operationPolls' | 'clock'> = {},
): Promise<Stacks> {
  const services = APIS.map((name) => `${name}.googleapis.com`);
  const billingAccountName = 'billingAccounts/0A1B2C-3D4E5F-6A7B8C';
  const projects = ['acme-dev', 'acme-prod'].map((projectId) => ({
    projectId,
    parent: ORG,
    services,
    billingAccountName,
  }));
  const cloud = await openCloudInside({ ...options, seed: { projects } });
  cloud.writeText('infra.yaml', STACKS);
  for (const name of ['dev', 'prod']) cloud.writeText(`envs/${name}.yaml`, `project: acme-${name}\n`);
  return new Stacks(cloud);
}

/** What the tests of stacks need beyond the common verbs, which are those of its `cloud`. */
export class Stacks {
  readonly cloud: Cloud;

  constructor(cloud: Cloud) {
    this.cloud = cloud;
  }

  /** Writes a playbook that is named after its file and has no stack of its own. `more` has its other top keys. */
  writeWorkflow(workflow: readonly object[], more: object = {}, file = 'app.yaml'): void {
    const { defaults } = this.cloud;
    this.cloud.writeText(
      file,
      yamlText({ apiVersion: 'infra/v1', metadata: { name: file }, defaults, workflow, ...more }),
    );
  }

  /** The exit code, and both streams as one line of text. */
  async runFlat(line: string) {
    const { code, stdout, stderr } = await this.cloud.run(line.split(' '));
    return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
  }

  /** Like the cloud's `confirm`, but expects any given exit code, and returns the text of `runFlat`. */
  async confirmFlat(line: string, expected = 0): Promise<string> {
    const digest = await this.cloud.digestOf(line);
    const { code, output } = await this.runFlat(`${line} --confirm ${digest}`);
    expect(code, output).toBe(expected);
    return output;
  }

  /** Leaves the log as a run would that is killed while its first create is under way. */
  cutAfterCreateIntent(): void {
    const rows = this.cloud.readText(LOG).split('\n');
    const intent = rows.findIndex((row) => row.includes('"operation":"create"'));
    this.cloud.writeText(LOG, `${rows.slice(0, intent + 1).join('\n')}\n`);
  }

  /** Leaves the log as a run would that is killed in its last append. */
  cutLastRow(): void {
    this.cloud.writeText(LOG, this.cloud.readText(LOG).replace(/.*\n$/, ''));
  }

  /** Gives the log the facts of another release, and seals it again. */
  rewriteFacts(change: (fact: ProviderFact) => ProviderFact): void {
    let prev: string | undefined;
    const lines = this.cloud.readText(LOG).trimEnd().split('\n');
    const sealed = lines.map((text) => {
      const old = JSON.parse(text);
      const body = old.provider_fact ? { ...old, provider_fact: change(old.provider_fact) } : old;
      const place = { sequence: old.global_sequence, prev: prev ?? old.prev, recordedAt: old.recorded_at };
      const { line, row } = encodeRow(old, body, place);
      prev = row.hash;
      return line;
    });
    this.cloud.writeText(LOG, sealed.join(''));
  }

  async upload(bucketName: string, ...names: readonly string[]): Promise<void> {
    for (const name of names) {
      const path = `/upload/storage/v1/b/${bucketName}/o?uploadType=media&name=${encodeURIComponent(name)}`;
      await this.cloud.outOfBand('POST', path, { of: name });
    }
  }
}

export async function expectNoWrite(stacks: Stacks, line: string, code = 0): Promise<string> {
  stacks.cloud.resetRequests();
  const output = await stacks.confirmFlat(line, code);
  expect(stacks.cloud.writes).toEqual([]);
  return output;
}
