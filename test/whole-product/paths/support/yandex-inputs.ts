// The inputs of Yandex's kinds whose removal the sweep must play.
import { ACTIONS } from '../../../../src/providers/yandex/actions.ts';
import { ifRemoved } from '../../../../src/providers/yandex/define-kind.ts';
import type { Edit } from './edits.ts';

/** A step that drops one of these is invalid, or needs another input in its place. */
const NEEDED = new RegExp(
  `^yandex\\.(${[
    'certificatemanager.certificate.ensure serial',
    'iam.(access|authorized)_key.ensure lockbox_dependency',
    'kubernetes.node_group.ensure (fixed_size|auto_scale)',
    'lockbox.version.ensure (key|generate|data|entries)',
    String.raw`serverless.function.ensure package_\w+`,
    'serverless.trigger.ensure (cron_expression|bucket_id|events|queue_id|(log_group|queue_service_account|function|container)_dependency)',
  ].join('|')})$`,
);

/** Each optional input that an update may send, as `<action> <input>`. */
const REMOVABLE = [...ACTIONS]
  .filter(([, { verb }]) => verb === 'ensure')
  .flatMap(([action, { definition }]) =>
    (definition?.fields ?? [])
      .filter((field) => !field.input.required && !field.needs?.isRequired && ifRemoved(field).way !== 'warns')
      .map(({ input }) => `${action} ${input.key}`),
  )
  .filter((input) => !NEEDED.test(input));

export function uncoveredInputs(edits: readonly Edit[]): readonly string[] {
  const dropped = new Set(edits.flatMap((edit) => edit.dropped));
  return REMOVABLE.filter((input) => !dropped.has(input));
}
