import { type Json, objectOf } from '../../../core/value.ts';
import { sameQuantity, within } from '../generic/common-rules.ts';
import { type Rules, refine, type Same } from '../generic/refine.ts';

const STAGES: readonly Json[] = ['ALPHA', 'BETA', 'GA'];

/** Google answers the stage of the features in use, which may be more mature than the one that the step allows. */
const allowsStage: Same = (declared, live = 'GA') =>
  STAGES.includes(declared) && STAGES.indexOf(live) >= STAGES.indexOf(declared);

/** `template` is the path of the object that has the containers. */
function containerRules(template: string): Rules {
  const containers = `${template}.containers`;
  return {
    knownInDepth: true,
    sets: [`${containers}.env`, `${template}.volumes.cloudSqlInstance.instances`],
    // Google mounts a Cloud SQL volume even if no container asks for it.
    shared: { [`${containers}.volumeMounts`]: (mount) => objectOf(mount)['name'] === 'cloudsql' },
    alternatives: [within(`${template}.vpcAccess`, ['connector', 'networkInterfaces'])],
    same: {
      launchStage: allowsStage,
      [`${containers}.resources.limits.cpu`]: sameQuantity,
      [`${containers}.resources.limits.memory`]: sameQuantity,
    },
  };
}

const service = refine('run.services', {
  ...containerRules('template'),
  // Google refuses a changed template under the name of an existing revision.
  notSentBack: ['template.revision'],
});

const job = refine('run.jobs', containerRules('template.template'));

export const refinement = [service, job];
