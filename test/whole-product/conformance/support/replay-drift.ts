import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memberAt } from '../../../../src/core/value-paths.ts';
import { REDACTED } from '../../../../src/core/values/redaction-marks.ts';
import { type Json, type JsonObject, objectOf, omit } from '../../../../src/core/values/value.ts';
import { Field } from '../../../../src/providers/google/generic/model/field.ts';
import { mergePatch } from '../../../../src/providers/google/tables/tables.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import type { Sample } from './recorded.ts';
import { RecordedCloud } from './recorded-cloud.ts';
import { Recording } from './recording.ts';

/** `owned`: quiet untouched, and the kind has nothing to edit. `edited`: quiet after an edit too. */
export type Reach = 'owned' | 'edited';

export interface DriftReplay {
  /** The create does not replay, so the step finds Google's first answer. */
  readonly isFound: boolean;
  /** Later reads show a write that the recorder left out, so drift gets the first answer. */
  readonly lacksWrite: boolean;
}

/** Takes a sample through the command line: `apply`, a quiet `drift --strict`, an edit, and a quiet drift again. */
export async function replayDrift(kind: string, sample: Sample, { isFound, lacksWrite }: DriftReplay): Promise<Reach> {
  const recording = new Recording(kind.replace(/\..*/, ''), sample);
  const cloud = new RecordedCloud(recording);
  const project = new Project(recording, await cloud.listen());
  try {
    if (isFound) recording.position = recording.trace.indexOf(recording.first('create'));
    const input = isFound ? await satisfiedInput(project, recording) : recording.step.input;
    await project.apply(await project.plan(input));
    recording.isLater = !lacksWrite;
    await project.expectQuiet('untouched');
    const edits = editsOf(recording);
    if (edits.length === 0) return 'owned';
    // Without a name, a step may be known by the very field that is edited.
    const named = 'name' in input ? input : { ...omit(input, ['parent']), name: recording.name };
    for (const edit of edits) {
      const plan = await project.plan(objectOf(mergePatch(named, edit.fields)));
      if (plan.steps?.[0]?.change !== 'update') continue;
      cloud.expected = edit;
      await project.apply(plan);
      cloud.moveStamps();
      await project.expectQuiet(`after ${JSON.stringify(edit.fields)}`);
      return 'edited';
    }
    throw new Error('no edit is planned as an update');
  } finally {
    cloud.close();
  }
}

/** The fields of the recorded create that infra takes, and that Google's answer has as they were sent. */
async function satisfiedInput(project: Project, recording: Recording): Promise<JsonObject> {
  let input: JsonObject = { ...recording.createdFields, name: recording.name };
  for (;;) {
    const { steps: [step] = [], diagnostics } = await project.plan(input);
    const errors = diagnostics.filter(({ severity }) => severity === 'error').map(({ detail }) => detail);
    const isRefused = (key: string) => key !== 'name' && errors.some((detail) => detail.includes(key));
    const unfit = Object.keys(input).filter((key) => key in (step?.diff ?? {}) || isRefused(key));
    if (unfit.length === 0) return input;
    input = omit(input, unfit);
  }
}

const HARMLESS = /^(\w*[lL]abels|description|displayName|title)$/;
const DEEPEST = 3;
/** For the kinds that have no plain field to edit. */
const OWN_EDITS: Readonly<Record<string, JsonObject>> = {
  'cloudidentity.groups.memberships': { roles: [{ name: 'MEMBER' }, { name: 'MANAGER' }, { name: 'edited' }] },
  'compute.instanceGroups': { namedPorts: [{ name: 'edited', port: 80 }] },
};

/** An edit of each field that may be changeable, with labels and descriptions first. */
function editsOf({ kind, collection, live }: Recording) {
  const own = OWN_EDITS[kind];
  if (own !== undefined) return [{ fields: own, value: 'edited' }];
  const hasUpdate = collection.update !== undefined || collection.rules.update.setters !== undefined;
  const edits = leavesOf(new Field(collection)).flatMap((field) => {
    const keys = field.path.split('.');
    const value = otherValue(field, memberAt(live, keys) as Json | undefined);
    if (value === undefined || !(hasUpdate || field.hasOwnMethod)) return [];
    const leaf = { map: { edited: value }, list: [value] }[String(field.type)] ?? value;
    const fields = objectOf(keys.reduceRight<Json>((inner, key) => ({ [key]: inner }), leaf));
    const isSet = memberAt(live, keys) !== undefined;
    return { fields, value, rank: 2 * keys.length - Number(isSet) - (HARMLESS.test(keys.at(-1) ?? '') ? 3 : 0) };
  });
  return edits.sort((a, b) => a.rank - b.rank);
}

function leavesOf(holder: Field, depth = 1): readonly Field[] {
  return holder.writableKeys.flatMap((key) => {
    const field = holder.at(key);
    if (field.isFixed || field.isWriteOnly || /^(name|parent|id|kind|etag|selfLink)$|ingerprint$/.test(key)) return [];
    if (field.type !== 'object') return field;
    return depth < DEEPEST ? leavesOf(field, depth + 1) : [];
  });
}

function otherValue(field: Field, live: Json | undefined): Json | undefined {
  const { type } = field.type === 'map' ? field.at('edited') : field.type === 'list' ? field.item : field;
  if (type === 'text') return 'edited';
  if (field.type === 'boolean') return live !== true;
  if (field.type === 'integer' || field.type === 'int64') return Number(live ?? 0) + 1;
  if (field.type === 'duration') return `${Number.parseInt(String(live ?? 0), 10) + 60}s`;
  return field.type === 'enum' ? field.values.findLast((value) => ![live, '', field.zero].includes(value)) : undefined;
}

interface Output {
  readonly digest?: string;
  readonly steps?: readonly { readonly change: string; readonly diff: JsonObject }[];
  readonly resources?: readonly { readonly drift: string; readonly unmanaged_fields: readonly Json[] }[];
  readonly summary?: JsonObject;
  readonly diagnostics: readonly { readonly severity: string; readonly detail: string }[];
}

/** A folder with a playbook of one step, and its event log. */
class Project {
  readonly #folder = temporaryFolder();
  readonly #recording: Recording;
  readonly #endpoint: string;

  constructor(recording: Recording, endpoint: string) {
    this.#recording = recording;
    this.#endpoint = endpoint;
    mkdirSync(join(this.#folder, '.config/infra'), { recursive: true });
    writeFileSync(join(this.#folder, '.config/infra/config.yaml'), 'expose_env: [RECORDED_SECRET]', { mode: 0o600 });
  }

  plan(input: JsonObject): Promise<Output> {
    const { kind, version, step } = this.#recording;
    // A singleton's recorded create is an update, with a mask.
    const options = omit(step.options, ['updateMask']);
    const auth = { type: 'bearer', token_env: 'INFRA_TEST_TOKEN' };
    const playbook = {
      apiVersion: 'infra/v1',
      metadata: { name: 'recorded' },
      defaults: { stack: 'recorded', reconcile: 'enforce', endpoint: this.#endpoint, auth },
      workflow: [{ step: 'it', action: `google.${kind}.ensure`, version, options, input, timeout: '10m' }],
    };
    const written = JSON.stringify(playbook).replaceAll(REDACTED, '{{ env.RECORDED_SECRET }}');
    writeFileSync(join(this.#folder, 'playbook.yaml'), written);
    return this.#run('plan');
  }

  async apply(plan: Output): Promise<void> {
    const output = plan.digest ? await this.#run('apply', '--confirm', plan.digest) : { ...plan, code: null };
    // Some recordings end while the resource is in progress. The stack owns it by then.
    const isUnready = output.code === 7 && JSON.stringify(output).includes('"code":"NOT_READY"');
    if (output.code === 0 || isUnready) return;
    const details = JSON.stringify(output).match(/"detail":"(\\.|[^"])*"/g);
    throw new Error(`apply of ${JSON.stringify(plan.steps?.[0]?.diff)?.slice(0, 200)}: ${details?.join(' ')}`);
  }

  async expectQuiet(when: string): Promise<void> {
    const { code, resources = [], summary } = await this.#run('drift', '--strict');
    const [only] = resources;
    const isQuiet = only?.drift === 'in_sync' && only.unmanaged_fields.length === 0 && summary?.['no_baseline'] === 0;
    if (code === 0 && isQuiet) return;
    const shown = resources.map((one) => omit(one, ['desired', 'actual']));
    throw new Error(`drift ${when}: exit ${code}, ${JSON.stringify([shown, summary])}`);
  }

  async #run(verb: string, ...flags: readonly string[]): Promise<Output & { readonly code: number | null }> {
    const env = {
      INFRA_TEST_TOKEN: 'a-token',
      INFRA_ALLOW_ENDPOINT: this.#endpoint,
      RECORDED_SECRET: 'a-made-up-secret',
    };
    const argv = [verb, 'playbook.yaml', ...flags, '--format', 'json'];
    const { code, stdout } = await infraInside(argv, { cwd: this.#folder, env });
    return { ...JSON.parse(stdout), code };
  }
}
