import { readFileSync } from 'node:fs';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

/** The GitHub workflow with stored keys, which teams have copied from a release's guide. */
export const COPIED_WORKFLOW = read('fixtures/yandex-workflow-0.12.0.yml');

/** The blocks of the guide that watches Terraform's states. */
export const [WATCH_ADDITIONS = '', WATCH_WORKFLOW = ''] =
  read('docs/guides/yandex-pipeline.md').match(/(?<=```yaml\n).*?(?= *```)/gs) ?? [];
