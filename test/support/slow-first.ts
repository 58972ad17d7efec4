import { createHash } from 'node:crypto';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const SLOW_FOLDERS = /\/test\/(bench|e2e|fuzz|released|safety|simulation|worlds|cli\/(realistic|shipped|watching))\//;

/** Shuffles the files by the run's seed, but starts with the slow folders, so that the workers finish together. */
export class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { root, sequence } = this.ctx.config;
    const rankOf = ({ moduleId }: TestSpecification) => {
      const path = moduleId.slice(root.length);
      return `${SLOW_FOLDERS.test(path) ? 0 : 1}${createHash('sha256').update(`${sequence.seed}${path}`).digest('hex')}`;
    };
    return [...files].sort((one, other) => rankOf(one).localeCompare(rankOf(other)));
  }
}
