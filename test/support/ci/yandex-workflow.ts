import { readFileSync } from 'node:fs';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

/** The blocks of the guide that watches Terraform's states. */
export const [WATCH_ADDITIONS = '', WATCH_WORKFLOW = ''] =
  read('docs/guides/yandex-pipeline.md').match(/(?<=```yaml\n).*?(?= *```)/gs) ?? [];
