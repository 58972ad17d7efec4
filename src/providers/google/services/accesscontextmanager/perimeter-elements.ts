// A perimeter's projects, networks and rules as steps of their own. Google has no method for one element, so a step
// reads the perimeter and writes the whole list back under its etag.

import { advice, infra, SOME_URN } from '../../../../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import type { ChangeContext, Declaration, Observation } from '../../../../core/steps/action-spec.ts';
import { NO_OBJECTION, obstructed } from '../../../../core/steps/write-assessment.ts';
import { inlineValue } from '../../../../core/text/inline-value.ts';
import { textsIn, valueAt } from '../../../../core/value-paths.ts';
import { holdsHidden } from '../../../../core/values/redaction-marks.ts';
import {
  displayObject,
  isKnown,
  isUnknown,
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  objectOf,
  omit,
  textAt,
  type ValueObject,
} from '../../../../core/values/value.ts';
import { guardsUntilDeleted, isEmptySide, wideningOfWhole } from '../../../kit/access-widening.ts';
import { changeOfFields } from '../../../kit/build-change.ts';
import {
  choiceField,
  type InputField,
  type LinkProblem,
  mapField,
  problem,
  readInput,
  textField,
} from '../../../kit/inputs.ts';
import type { Target } from '../../../read-records.ts';
import type { WriteOperation, WriteResult } from '../../../write-records.ts';
import { apiAction, linkName } from '../../definition/api-action.ts';
import type { Assess } from '../../definition/define-resource.ts';
import {
  type LinkedStep,
  type ResourceDefinition,
  resultShape,
  type Writing,
} from '../../definition/define-resource.ts';
import { projectIdFormat } from '../../definition/inputs.ts';
import { missingHolder } from '../../definition/missing-parent.ts';
import { numberedName } from '../../generic/read/project-number-lookups.ts';
import { nameSegments, projectUrn } from '../../names.ts';
import type { Answer, Reads } from '../../read-kit/cached-reads.ts';
import { valueOr } from '../../read-kit/cached-reads.ts';
import { ABSENT, found, invisible, isInsidePending, placeUnknown, unreadable } from '../../read-kit/observations.ts';
import { relativeName } from '../../tables/names.ts';
import type { ApiRequest } from '../../transport/client.ts';
import { failed, noop, notSent } from '../../write-kit/results.ts';
import {
  CONFIGS,
  idOf,
  keyOf,
  type List,
  letsNoMoreThrough,
  numberedIn,
  PERIMETER,
  plainRule,
  projectIdIn,
  SIDES,
  withEtagInMask,
} from './perimeter-lists.ts';
import { checkingRule, shownSide, UNCHECKED, unreturnedIn } from './perimeter-rule-input.ts';

const SERVICE = 'accesscontextmanager';
const API = `${SERVICE}.googleapis.com`;
const UPDATE = ['accesscontextmanager.servicePerimeters.update'];
/** Attempts at a perimeter that others keep changing. */
const MAX_ROUNDS = 8;
const COMPUTE = '//compute.googleapis.com/';
const NETWORK = /^\/\/compute\.googleapis\.com\/(projects\/[^/]+)\/global\/networks\/[^/]+$/;
const EXAMPLE = 'accessPolicies/1001/servicePerimeters/data';

const PERIMETER_FIELD = textField('perimeter', {
  required: true,
  normalize: relativeName,
  rule: (name) =>
    /^accessPolicies\/\d+\/servicePerimeters\/\w[\w-]*$/.test(name)
      ? null
      : `"${name}" is not a perimeter; expected accessPolicies/<number>/servicePerimeters/<name>.`,
});
const CONFIG_FIELD = choiceField('config', CONFIGS, { isStatic: true });

const RESOURCE_FIELD = textField('resource', {
  required: true,
  normalize: (text) =>
    text.includes('/')
      ? text.replace(/^(?:https:\/\/\w+\.googleapis\.com\/compute\/\w+\/)?(?=projects\/[^/]+\/global\/)/, COMPUTE)
      : `projects/${text}`,
  rule: (name) =>
    NETWORK.test(name) || (name.startsWith('projects/') && projectIdFormat(name.slice('projects/'.length)) === null)
      ? null
      : `"${name}" is neither a project nor a network; expected projects/<id> or projects/<id>/global/networks/<name>.`,
});

const TITLE_FIELD = textField('title', {
  required: true,
  rule: (title) => (title.length <= 100 ? null : 'The "title" of a rule can have at most 100 characters.'),
});

/** A rule is shown and recorded whole, and it is sent as written. */
function refusedValues(values: ValueObject): LinkProblem[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const texts = textsIn(value);
    if (holdsHidden(texts))
      return problem([key], `"${key}" takes no secret.`, 'SECRET_MISPLACED', 'use a public value');
    const byId = /(From|To)$/.test(key) ? texts.find((text) => /^projects\/[a-z][^/]*$/.test(text)) : undefined;
    const hint = 'write projects/<number>, or "{{ steps.<step>.resource.name }}" of a step for the project';
    return byId ? problem([key], `A rule takes a project only by its number, not as ${byId}.`, undefined, hint) : [];
  });
}

type Own = Pick<ResourceDefinition, 'noun' | 'notes' | 'example'> & Partial<ResourceDefinition>;

/** `key` identifies the element, and `sides` are its other fields. */
function elementKind(list: List, key: InputField, sides: readonly InputField[], own: Own): ResourceDefinition {
  const type = `${PERIMETER}.${list}`;
  const prefix = `google:${SERVICE}:${type.slice(SERVICE.length + 1)}:`;
  const identity = [PERIMETER_FIELD, CONFIG_FIELD, key];
  const sideKeys = sides.map((side) => side.key);
  const fields: Declaration['fields'] = Object.fromEntries([
    ...identity.map((one) => [one.key, 'identity']),
    ...sideKeys.map((side) => [side, 'mutable']),
  ]);
  const action = (kind: 'ensure' | 'delete', input: readonly InputField[]) => {
    const desired = (values: ValueObject) => ({ config: 'status', ...omit(values, kind === 'ensure' ? [] : sideKeys) });
    const reparse = (late: ValueObject) => {
      const { values, problems } = readInput(input, late);
      return { desired: desired(values), problems: [...problems, ...refusedValues(values)] };
    };
    const plain = {
      ...apiAction(fields, { name: `${type}.${kind}`, kind, input, desired, check: refusedValues }),
      reparse,
    };
    return list === 'resources' ? plain : checkingRule(list, plain);
  };
  const element = new Element(list);
  return {
    type,
    service: SERVICE,
    fields,
    result: resultShape(['perimeter', 'config', key.key], sideKeys),
    actions: [
      action('ensure', [...identity, ...sides]),
      action('delete', [...identity, ...sides.map((side) => ({ ...side, required: false }))]),
    ],
    traits: { isElement: true },
    // No `project`: Google charges these requests to the quota project, and not to the project that joins.
    order: {
      stage: 'resource',
      api: API,
      parent: perimeterOf,
      shownBy: PERIMETER,
      afterProject: (desired) => projectOf(desired).slice('projects/'.length),
      references: (desired) => textsIn(omit(desired, ['config', 'title', UNCHECKED])),
    },
    permissions: { create: UPDATE, update: UPDATE, delete: UPDATE, read: [`${SERVICE}.servicePerimeters.get`] },
    urn: (desired) => (identity.every((one) => isKnown(desired[one.key] ?? null)) ? prefix + pathOf(desired) : null),
    linkSteps: linkName('perimeter', PERIMETER),
    places: (desired) => ({ perimeter: desired['perimeter'] }),
    fromForeign: (urn, desired) => (urn.startsWith(prefix) ? { urn, desired } : null),
    containers: (_urn, desired) => [perimeterOf(desired)],
    removal: (desired) => ({ input: omit(desired, [...sideKeys, UNCHECKED]) }),
    observe: element.observe,
    assess: element.assess,
    requests: (context) => [element.shownRequest(context)],
    // Shares the lock of the access policy's other kinds.
    batchKey: () => `${SERVICE}:accessPolicies`,
    batchLimit: () => 1,
    write: (operation, writing) => element.write(operation, writing),
    ...own,
  };
}

function perimeterOf(desired: ValueObject): string {
  return textAt(desired, 'perimeter');
}

/** A project comes first, as in other URNs, so that its id and its number are known as one resource. */
function pathOf(desired: ValueObject): string {
  const within = `${perimeterOf(desired)}/${textAt(desired, 'config')}`;
  if ('title' in desired) return `${within}/${textAt(desired, 'title')}`;
  return `${textAt(desired, 'resource').replace(COMPUTE, '')}/${within}`;
}

/** `projects/<id or number>`, also of a network. */
function projectOf(desired: ValueObject): string {
  const resource = textAt(desired, 'resource');
  return NETWORK.exec(resource)?.[1] ?? resource;
}

/** Reads and writes the elements of one list. */
class Element {
  readonly #list: List;
  readonly #sides: readonly string[];

  constructor(list: List) {
    this.#list = list;
    this.#sides = list === 'resources' ? [] : SIDES[list];
  }

  readonly observe = async (target: Target, reads: Reads): Promise<Observation> => {
    const { desired, pending } = target;
    const late = ['perimeter', 'resource', 'title'].find((key) => isUnknown(desired[key]));
    if (isInsidePending(target) || (late !== undefined && pending.size > 0)) return ABSENT;
    if (late !== undefined) return placeUnknown(target, late);
    const perimeter = await readPerimeter(desired, reads);
    if (perimeter.kind === 'failed' && perimeter.status !== 404) return unreadable(perimeter, target);
    if (perimeter.kind === 'failed') return { kind: 'absent', warnings: pending.size > 0 ? [] : noPerimeter(target) };
    const key = await liveKey(desired, target.resourceId, reads);
    if (key.kind === 'failed') return pending.size > 0 ? ABSENT : invisible(key, target, projectOf(desired));
    const live = this.#elementsIn(perimeter.value, desired).find((one) => keyOf(one) === key.value);
    if (live === undefined) return ABSENT;
    const spelledAs = (declared: JsonObject): JsonObject => {
      const sides = this.#sides.map((side) => {
        const [ours = null, theirs = {}] = [declared[side], objectOf(live)[side]];
        return [
          side,
          side in declared && jsonEquals(plainRule(ours), plainRule(theirs))
            ? ours
            : shownSide(side, theirs, declared, target.recorded ?? null),
        ];
      });
      return { ...declared, ...Object.fromEntries(sides) };
    };
    const actual = spelledAs(displayObject(desired));
    const since = (applied: JsonObject) => changeOfFields({ ...target, desired: applied }, spelledAs(applied));
    return found(target, this.#list === 'resources' ? { ...actual, resource: key.value } : omit(actual, [UNCHECKED]), {
      id: idOf(perimeterOf(desired), textAt(desired, 'config'), this.#list, key.value),
      actual,
      change: { ...changeOfFields(target, actual), since },
      unreturned: this.#sides.flatMap((side) => unreturnedIn(side, objectOf(live)[side] ?? null, actual[side] ?? null)),
    });
  };

  readonly assess: Assess = async (write, target, reads) => {
    if (write.kind === 'create') return NO_OBJECTION;
    const key = await liveKey(target.desired, target.resourceId, reads);
    return obstructed(...this.#whyOfPerimeter(target, valueOr(key, '')));
  };

  /** Refuses an element that the perimeter's own step lists, because it belongs to that step. */
  #whyOfPerimeter({ desired, plan, declaration }: Target, key: string): Diagnostic[] {
    const owner = plan?.logged.owned.get(`google:${SERVICE}:accessPolicies.servicePerimeters:${perimeterOf(desired)}`);
    const names = [key, textAt(desired, 'resource')];
    const listed = this.#elementsIn(objectOf(owner?.lastDesired), desired).some((one) => names.includes(keyOf(one)));
    if (owner === undefined || !listed) return [];
    const detail = `The perimeter's own step, in stack ${JSON.stringify(owner.stack)}, declares it too.`;
    const hint = advice`Remove it from that step and apply that first, or stop managing it here: ${infra('forget', declaration.urn ?? SOME_URN)}`;
    return [diagnostic('NOT_OURS', detail, { hint })];
  }

  #elementsIn(perimeter: JsonObject, desired: ValueObject): readonly Json[] {
    return listOf(valueAt(perimeter, `${textAt(desired, 'config')}.${this.#list}`));
  }

  shownRequest(context: ChangeContext): ApiRequest {
    const declared = displayObject(context.desired);
    const key = textAt(declared, 'resource') || textAt(declared, 'title');
    const shown = projectIdIn(key) === undefined ? key : `(the number of ${key})`;
    return this.#request(context, shown, ['(the other elements, as read)']);
  }

  #request({ change, desired }: ChangeContext, key: string, live: readonly Json[], etag = ''): ApiRequest {
    const declared = displayObject(desired);
    const config = textAt(declared, 'config');
    const others = live.filter((one) => keyOf(one) !== key);
    const position = live.findIndex((one) => keyOf(one) === key);
    // No plan shows a newer field beside the rule's halves, so it stays.
    const rule = { ...objectOf(live[position]), ...omit(declared, ['perimeter', 'config', UNCHECKED]) };
    const element = this.#list === 'resources' ? key : rule;
    const elements = change === 'delete' ? others : others.toSpliced(position < 0 ? live.length : position, 0, element);
    return withEtagInMask({
      service: API,
      method: 'PATCH',
      path: `v1/${isKnown(desired['perimeter'] ?? null) ? nameSegments(perimeterOf(desired)) : perimeterOf(declared)}`,
      query: { updateMask: `${config}.${this.#list}` },
      body: {
        [config]: { [this.#list]: elements },
        ...(config === 'spec' && { useExplicitDryRunSpec: true }),
        ...(etag !== '' && { etag }),
      },
    });
  }

  async write(operation: WriteOperation, writing: Writing): Promise<WriteResult> {
    const { CheckedWrite } = await import('../../write-kit/checked-write.ts');
    const { readAgain } = await import('../../write-kit/rereading.ts');
    const { backOff } = await import('../../write-kit/send.ts');
    const { isConflict } = await import('../../generic/write/write-verdicts.ts');
    const checked = new CheckedWrite(operation, writing);
    const { desired, change, pendingOperation, observation } = operation;
    const { observe } = this;
    for (let round = 1; round <= MAX_ROUNDS; round += 1) {
      // All three reads share one response, so the list that is checked is the list that is sent.
      const reads = checked.reads();
      const perimeter = await readPerimeter(desired, reads);
      if (perimeter.kind === 'failed')
        return perimeter.status === 404 && change === 'delete' ? noop() : failed(operation, perimeter.why);
      const key = await liveKey(desired, observation?.id, reads);
      if (key.kind === 'failed') return failed(operation, key.why);
      const now = await readAgain(operation, observe, reads);
      const unsent = await resultWithoutRequest(operation, now);
      if (unsent !== null) return unsent;
      const live = this.#elementsIn(perimeter.value, desired);
      const request = this.#request(operation, key.value, live, textAt(perimeter.value, 'etag'));
      const sent = await checked.send(request, { observe, operations: { prefix: 'v1/' } });
      const isOvertaken = sent.kind === 'refused' && pendingOperation === null && isConflict(sent.failure);
      if (!isOvertaken || sent.failure.diagnostic.code === 'ALREADY_EXISTS') return checked.conclude(sent, observe);
      await backOff(writing, round);
    }
    const detail = `Somebody else changed the access policy in each of ${MAX_ROUNDS} attempts.`;
    return failed(operation, diagnostic('CONFLICT', detail, { retryable: true, hint: 'Run again.' }));
  }
}

/** Ends a write that is needless, or must not be sent, after the read `now`. A resumed one always goes on. */
async function resultWithoutRequest(operation: WriteOperation, now: Observation): Promise<WriteResult | null> {
  const { whyNotToSend } = await import('../../write-kit/rereading.ts');
  const { change, pendingOperation } = operation;
  if (pendingOperation !== null) return null;
  if (change === 'delete' && now.kind === 'absent') return noop();
  if (change !== 'delete' && now.kind === 'present' && now.change.kind === 'none') return noop(now);
  const whyNot = whyNotToSend(operation, now);
  return whyNot ? notSent(operation, whyNot) : null;
}

function readPerimeter(desired: ValueObject, reads: Reads): Promise<Answer<JsonObject>> {
  return reads.get({ service: API, method: 'GET', path: `v1/${nameSegments(perimeterOf(desired))}` });
}

/** The element's key as Google has it. A project keeps its number, so the log's `id` saves the read. */
async function liveKey(desired: ValueObject, id: string | null | undefined, reads: Reads): Promise<Answer<string>> {
  const resource = textAt(desired, 'resource');
  if (projectIdIn(resource) === undefined) return { kind: 'ok', value: resource || textAt(desired, 'title') };
  const numbered = numberedIn(id);
  return numbered === undefined ? await numberedName(resource, reads) : { kind: 'ok', value: numbered };
}

function noPerimeter(target: Target): Diagnostic[] {
  const name = perimeterOf(target.desired);
  return missingHolder(name, `${name} does not exist. If another stack makes it, apply that stack first.`, target);
}

/** A project's step declares its id, so the element has its URN before the project has a number. */
function linkProject(desired: ValueObject, stepAt: (address: string) => LinkedStep | undefined): ValueObject {
  const value = desired['resource'];
  const [ref] = isUnknown(value) && value.parts?.length === 1 ? value.refs : [];
  const step = ref !== undefined && /^resource(_id|\.name)?$/.test(ref.path) ? stepAt(ref.address) : undefined;
  const id = step?.resource?.order.stage === 'creation' ? step.desired['project_id'] : undefined;
  return typeof id === 'string' ? { ...desired, resource: `projects/${id}` } : desired;
}

const isEnforced = (fields: JsonObject) => fields['config'] === 'status';

const perimeterResource = elementKind('resources', RESOURCE_FIELD, [], {
  noun: 'perimeter resource',
  notes:
    "One project or VPC network of a service perimeter. `resource` takes a project's id or number. `config: spec` adds it to the dry-run configuration instead of the enforced one. The perimeter's other projects and networks stay.",
  words: { subject: '{resource} of {perimeter}', verbs: ['add', 'remove'] },
  example: { perimeter: EXAMPLE, resource: 'projects/acme-web' },
  // A deleted project stays in the list, and a kept project must stay inside its perimeter.
  traits: { isElement: true, isUpkeep: true, endsWithContainer: false },
  dangers: { resource: guardsUntilDeleted('the perimeter no longer protects it', isEnforced) },
  linkSteps: (desired, stepAt) => linkProject(linkName('perimeter', PERIMETER)(desired, stepAt), stepAt),
  places: (desired) => ({ perimeter: desired['perimeter'], resource: projectOf(desired) }),
  containers: (_urn, desired) => [perimeterOf(desired), projectUrn(projectOf(desired).slice('projects/'.length))],
});

function ruleKind(list: keyof typeof SIDES, direction: string, example: JsonObject): ResourceDefinition {
  const sides = SIDES[list];
  const crosses = wideningOfWhole((had, has) => {
    if (!isEnforced(has) || (!isEmptySide(had) && letsNoMoreThrough(had, has))) return [];
    const rule = inlineValue(omit(has, ['perimeter', 'config', 'title', UNCHECKED]));
    const gist = `it lets ${isEmptySide(had) ? 'requests' : 'more requests'} through the perimeter`;
    return [{ text: `${gist}: ${rule}`, gist }];
  }, 'protection-off');
  const fields = sides.map((side) => ({ ...mapField(side, (value) => ({ value, problems: [] })), required: true }));
  return elementKind(list, TITLE_FIELD, fields, {
    noun: `perimeter ${direction} rule`,
    notes: `One ${direction} rule of a service perimeter, known by its \`title\`. \`${sides.join('` and `')}\` are set exactly as you declare them, and have the fields of \`google.${PERIMETER}.status.${list}\`. \`config: spec\` adds it to the dry-run configuration instead of the enforced one. The other rules stay. A new \`title\` creates a new rule. Name projects by their number.`,
    words: { subject: '"{title}" of {perimeter}', verbs: ['add', 'remove'] },
    example: { perimeter: EXAMPLE, ...example },
    dangers: { title: crosses },
  });
}

const IDENTITIES = ['serviceAccount:deployer@acme-ci.iam.gserviceaccount.com'];
const OPERATIONS = [{ serviceName: 'storage.googleapis.com', methodSelectors: [{ method: '*' }] }];

export const kind = [
  perimeterResource,
  ruleKind('ingressPolicies', 'ingress', {
    title: 'deployer',
    ingressFrom: { identities: IDENTITIES, sources: [{ accessLevel: '*' }] },
    ingressTo: { resources: ['*'], operations: OPERATIONS },
  }),
  ruleKind('egressPolicies', 'egress', {
    title: 'exports',
    egressFrom: { identities: IDENTITIES },
    egressTo: { resources: ['projects/555000111222'], operations: OPERATIONS },
  }),
];
