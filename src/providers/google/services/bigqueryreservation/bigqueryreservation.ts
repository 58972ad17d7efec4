import { editInWords } from '../../../../core/advised-edits.ts';
import { advice, infra, SOME_URN } from '../../../../core/command-hints.ts';
import { synonyms } from '../../generic/model/common-rules.ts';
import { refine } from '../../generic/model/kind-rules.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('bigqueryreservation', { product: 'BigQuery' });

const reservation = refine('bigqueryreservation.reservations', {
  deletion: { refused: { contents: ['assignments'] } },
});

const samePlan = synonyms((plan) => plan.replace(/_FLAT_RATE$/, ''));

const commitment = refine('bigqueryreservation.capacityCommitments', {
  compare: { same: { plan: samePlan, renewalPlan: samePlan } },
});

const biEngine = refine('bigqueryreservation.biReservation', {
  deletion: {
    refusal: ({ size = 0 }, urn) =>
      Number(size) === 0
        ? null
        : {
            detail: 'Google has no way to delete a BI reservation, and bills it while it has a size.',
            hint: advice`Apply its step with ${editInWords('size: 0')}. Then remove the step, and stop managing the reservation: ${infra('forget', urn ?? SOME_URN)}`,
          },
  },
});

export const refinement = [reservation, commitment, biEngine];
