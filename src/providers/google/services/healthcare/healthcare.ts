import { refine } from '../../generic/model/refine.ts';
import { describeService } from '../../generic/model/service-rules.ts';

export const service = describeService('healthcare', { product: 'Cloud Healthcare' });

export const refinement = [
  refine('healthcare.datasets', { deletion: { holdsData: true } }),
  refine('healthcare.datasets.consentStores', { deletion: { holdsData: true } }),
  refine('healthcare.datasets.dicomStores', { deletion: { holdsData: true } }),
  refine('healthcare.datasets.fhirStores', { deletion: { holdsData: true } }),
  refine('healthcare.datasets.hl7V2Stores', { deletion: { holdsData: true } }),
];
