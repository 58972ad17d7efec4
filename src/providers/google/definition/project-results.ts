import { type LikelyResult, likeInput } from '../../../core/steps/result-shape.ts';
import { withLikely } from '../../../core/values/declared-results.ts';
import { sha256Hex } from '../../../core/values/value.ts';
import { bareProject } from '../names.ts';

/**
 * The likely id or number of the project that a step is about. Only Google knows the number. For the order of steps, any
 * digits will do that tell it from other projects: two names that are made of them are equal if the real ones are.
 */
export function likelyProjectResult(path: string): LikelyResult | undefined {
  const ofInput = likeInput('project_id', 'projectId', 'project');
  const read: LikelyResult['read'] = (input, commonKeys) => {
    const written = withLikely(ofInput.read(input, commonKeys) ?? commonKeys()?.project ?? null);
    if (typeof written !== 'string') return undefined;
    const id = bareProject(written);
    const isNumber = /^\d+$/.test(id);
    if (path === 'resource.projectId') return isNumber ? undefined : id;
    return isNumber ? id : String(Number.parseInt(sha256Hex(id).slice(0, 10), 16));
  };
  return path === 'resource.projectId' || path === 'resource.projectNumber' ? { ...ofInput, read } : undefined;
}
