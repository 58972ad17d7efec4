import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Leaf } from '../../../../src/core/changes/change.ts';
import { type JsonObject, listOf } from '../../../../src/core/values/value.ts';
import { getRequest, listMember, listRequest } from '../../../../src/providers/google/generic/model/requests.ts';
import { Resource } from '../../../../src/providers/google/generic/model/resource.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import type { Probe } from './fact-probes.ts';

interface Remark {
  readonly code: string;
  readonly severity: string;
  readonly detail: string;
  readonly hint: string | null;
}

export interface PlannedProbe {
  readonly address: string;
  readonly change: string;
  readonly leaves?: readonly Leaf[];
  readonly would_call: readonly { readonly method: string; readonly url: string }[];
  readonly diagnostics: readonly Remark[];
}

export interface Outcome {
  readonly probe: Probe;
  /** The plan of the unedited step, for a field that Google does not answer. */
  readonly unedited: PlannedProbe | undefined;
  readonly edited: PlannedProbe | undefined;
  /** The plan or a describe step shows the secret. */
  readonly isPrinted: boolean;
}

/** Plans all probes of a service by the command line, on a mock that only answers reads. */
export async function planProbes(probes: readonly Probe[]): Promise<Outcome[]> {
  const outcomes = await planTogether(probes);
  // One probe's made-up value may name another's resource, and that one's edit may be blocked.
  for (const [index, { probe, edited }] of outcomes.entries())
    if (edited?.diagnostics.some(({ code }) => code === 'BLOCKED'))
      outcomes.splice(index, 1, ...(await planTogether([probe])));
  return outcomes;
}

async function planTogether(probes: readonly Probe[]): Promise<Outcome[]> {
  const answers = answersTo(probes);
  const server = createServer(({ method, url = '' }, response) => {
    const path = new URL(url, 'http://127.0.0.1').pathname.slice(1);
    const body = method === 'GET' ? (answers.get(path) ?? projectAt(path)) : undefined;
    response.writeHead(body === undefined ? 404 : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify(body ?? { error: { code: 404, message: `${method} ${path}` } }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    return await outcomesOf(probes, commandsFor(`http://127.0.0.1:${(server.address() as AddressInfo).port}`));
  } finally {
    server.close().closeAllConnections();
  }
}

/** The mock's answers, by path. */
function answersTo(probes: readonly Probe[]): ReadonlyMap<string, JsonObject> {
  const answers = new Map<string, JsonObject>();
  for (const { collection, name, live } of probes) {
    const resource = new Resource(collection, { name });
    const { part, context } = collection.rules.naming;
    const { path } = collection.get === undefined ? listRequest(resource) : getRequest(resource, name);
    const named = part === undefined ? { name, selfLink: name } : { [part.key]: name.replace(/.*\//, '') };
    const body = { ...named, ...(context && { [context.project]: `7${name.replace(/\D/g, '')}` }), ...live };
    const list = listMember(resource);
    const isListed = part !== undefined || collection.get === undefined;
    answers.set(path, isListed ? { [list]: [...listOf(answers.get(path)?.[list]), body] } : body);
  }
  return answers;
}

function projectAt(path: string): JsonObject | undefined {
  const [, id, number] = /^v3\/projects\/(probe(\d+))$/.exec(path) ?? [];
  return id === undefined ? undefined : { name: `projects/7${number}`, projectId: id, state: 'ACTIVE' };
}

async function outcomesOf(probes: readonly Probe[], run: ReturnType<typeof commandsFor>): Promise<Outcome[]> {
  const steps = (fieldsOf: (probe: Probe) => JsonObject | null, revision: number, verb = 'ensure') =>
    probes.flatMap((probe, index) => {
      const { kind, collection, name, modifiers, applied } = probe;
      const fields = fieldsOf(probe);
      // Only a new revision edits a secret that Google does not answer.
      const isRevised = applied !== null && probe.fields.some((field) => field.isSecret);
      const step = { step: `p${index}`, action: `google.${kind}.${verb}`, ...modifiers };
      const restart = verb === 'ensure' && collection.rules.changes.needsStop && { allow_restart: true };
      return fields === null
        ? []
        : [{ ...step, ...restart, ...(isRevised && { revision }), input: { ...fields, name } }];
    });
  const history = steps(({ applied }) => applied, 1);
  const first = stepsIn(await run(history, 'plan'));
  const quiet = history.filter(({ step }) => first.get(step)?.change === 'none');
  if (quiet.length > 0) await run(quiet, 'apply', '--confirm', JSON.parse(await run(quiet, 'plan')).digest);
  const plan = await run(
    steps(({ declared }) => declared, 2),
    'plan',
  );
  const described = await run(
    steps(({ fact }) => (fact === 'sensitive' ? {} : null), 0, 'describe'),
    'exec',
  );
  const edited = stepsIn(plan);
  return probes.map((probe, index) => ({
    probe,
    unedited: first.get(`p${index}`),
    edited: edited.get(`p${index}`),
    isPrinted: probe.fact === 'sensitive' && probe.secrets.some((secret) => (plan + described).includes(secret)),
  }));
}

function stepsIn(plan: string): ReadonlyMap<string, PlannedProbe> {
  const steps: readonly PlannedProbe[] = plan === '' ? [] : JSON.parse(plan).steps;
  return new Map(steps.map((step) => [step.address, step]));
}

/** Runs a verb on a playbook of these steps, in one folder with one event log. Gives its output. */
function commandsFor(endpoint: string) {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, '.config/infra'), { recursive: true });
  writeFileSync(join(cwd, '.config/infra/config.yaml'), 'expose_env: [PROBE_SECRET]', { mode: 0o600 });
  const env = { INFRA_TEST_TOKEN: 'a-token', INFRA_ALLOW_ENDPOINT: endpoint, PROBE_SECRET: 'a-made-up-secret' };
  const auth = { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' };
  const defaults = { stack: 'facts', reconcile: 'enforce', endpoint, auth };
  return async (workflow: readonly JsonObject[], verb: string, ...flags: readonly string[]) => {
    if (workflow.length === 0) return '';
    const playbook = { apiVersion: 'infra/v1', metadata: { name: 'facts' }, defaults, workflow };
    writeFileSync(join(cwd, 'playbook.yaml'), JSON.stringify(playbook));
    const { code, stdout } = await infraInside([verb, 'playbook.yaml', ...flags, '--format', 'json'], { cwd, env });
    // A plan with blocked steps has an exit code of its own.
    if (code === 0 || (verb === 'plan' && JSON.parse(stdout).steps?.length > 0)) return stdout;
    throw new Error(
      `${verb} exits ${code}: ${stdout
        .match(/"detail": ?"(\\.|[^"])*"/g)
        ?.slice(0, 10)
        .join('\n')}`,
    );
  };
}
