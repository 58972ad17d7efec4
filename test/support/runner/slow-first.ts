import { createHash } from 'node:crypto';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const SLOW_FILES = /\.(slow|e2e)\.test\.ts$|\/(shipped|manual|safety|inventory)\//;

/** Shuffles the files by the run's seed, but starts with the slow ones, so that the workers finish together. */
export class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { root, sequence } = this.ctx.config;
    const rankOf = ({ moduleId }: TestSpecification) => {
      const path = moduleId.slice(root.length);
      return `${SLOW_FILES.test(path) ? 0 : 1}${createHash('sha256').update(`${sequence.seed}${path}`).digest('hex')}`;
    };
    return [...files].sort((one, other) => rankOf(one).localeCompare(rankOf(other)));
  }
}
