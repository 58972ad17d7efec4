import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { ANSWER_FLAGS, parseFormat } from '../formats.ts';
import { docsRequest, printAnswer } from '../output/print-result.ts';
import { answerOn } from './explain/answers.ts';

export const command: CommandSpec = {
  operands: [
    [
      '<subject>',
      "an error code, a playbook's key, a module, a policy, a cloud's service, kind or field, or a type of Terraform",
    ],
  ],
  flags: ['apiVersion', 'docs', ...ANSWER_FLAGS],
  examples: [
    'infra explain DIGEST_STALE',
    'infra explain loop',
    'infra explain infra/postgres',
    'infra explain modules/queue.yaml',
    'infra explain infra/baseline',
    'infra explain policies/eu-only.yaml',
    'infra explain google.storage',
    'infra explain google.storage.buckets',
    'infra explain google.storage.buckets.lifecycle.rule',
    'infra explain yandex.postgresql.cluster',
    'infra explain google_pubsub_topic',
    'infra explain google_storage_bucket.lifecycle_rule',
  ],
  run: explain,
};

async function explain(invocation: Invocation): Promise<ExitCode> {
  const { format, apiVersion } = invocation.flags;
  const [subject = ''] = invocation.operands;
  parseFormat(format);
  printAnswer(invocation, 'explain', await answerOn(invocation.host.cwd, subject, apiVersion, docsRequest(invocation)));
  return EXIT.done;
}
