import { project, resource, state, translate } from '../../../support/scenes/terraform.ts';

/** The keys of the first resource's step beside its name, action and input. */
export async function keysOf(...resources: object[]) {
  const {
    step: _step,
    desc: _desc,
    action: _action,
    input: _input,
    ...keys
  } = Object((await translate(state(...resources))).playbook.workflow[1]);
  return keys;
}

export const translateOne = (type: string, values: object) =>
  translate(state(resource(`${type}.it`, { project, name: 'x', ...values })));
