import { readFileSync } from 'node:fs';

const GUIDE = readFileSync(new URL('../../../docs/guides/yandex-pipeline.md', import.meta.url), 'utf8');

/** The GitHub workflow, as the guide prints it. */
export const YANDEX_WORKFLOW = /```yaml\n(.*?)```/s.exec(GUIDE)?.[1] ?? '';
