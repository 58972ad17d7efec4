// The keys `project` and `labels` for the hand-written kinds. The others are completed in `generic/input`.

import { isAuthoritative } from '../../../core/steps/authoritative-grants.ts';
import type { WrittenInput } from '../../../core/steps/common-keys.ts';
import type { ValueObject } from '../../../core/values/value.ts';
import { withCommonLabels } from '../../kit/labels.ts';
import type { GoogleAction } from '../actions.ts';
import { InputCompletion, shortIdOf } from '../definition/place-keys.ts';

export function withOwnProject({ action, resource }: GoogleAction, { input, commonKeys }: WrittenInput) {
  const completion = new InputCompletion(commonKeys, action.kind === 'delete' || isAuthoritative({ input }));
  const takesLabels = action.kind === 'ensure' && action.input.some(({ key }) => key === 'labels');
  const labelled = takesLabels ? withCommonLabels(input, ['labels'], commonKeys, completion.problems) : input;
  const field = action.input.find(({ key }) => key === 'project_id' || key === 'project');
  const isWritten = field && [field.key, ...field.aliases].some((key) => key in input);
  const declaresProject = action.kind === 'ensure' && resource?.order.stage === 'creation';
  if (field === undefined || isWritten || declaresProject) return { input: labelled, completion };

  // An optional project completes the short name in the action's first input.
  const holder = field.required ? undefined : action.input[0];
  const holderKey = holder && [holder.key, ...holder.aliases].find((key) => key in input);
  const id = holderKey === undefined ? null : shortIdOf(input[holderKey]);
  if (holder !== undefined && (holderKey === undefined || typeof input[holderKey] !== 'string' || id === null))
    return { input: labelled, completion };
  const project = completion.take('project', field.key);
  if (project === undefined) {
    if (field.required) completion.refuseMissing(`google.${action.name}`, [[field.key, 'project']]);
    return { input: labelled, completion };
  }
  const completed: ValueObject = { ...labelled, [field.key]: project };
  if (holderKey !== undefined && typeof project === 'string' && resource?.order.parent !== undefined) {
    const desired = action.desired?.({ [holder?.key ?? '']: id, [field.key]: project }) ?? {};
    completion.shortNames.push({ path: [holderKey], name: resource.order.parent(desired) });
  }
  return { input: completed, completion };
}
